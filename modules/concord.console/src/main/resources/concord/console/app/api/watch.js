// Server-Sent Events over fetch, because EventSource cannot send a token.
import {parse} from '../lib/json.js';
import {failure, get, send} from './http.js';

/** Yields `{lastId, changes}` for each chunk received, until the server ends the stream. */
export async function* watch(query, lastId, signal) {
  const headers = lastId && {'Last-Event-ID': lastId};
  const response = await send({...get('/watch', query), headers}, signal);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  try {
    for (let chunk; !(chunk = await reader.read()).done;) {
      const blocks = (rest + chunk.value).split('\n\n');
      rest = blocks.pop();
      const events = blocks.map(eventOf);
      lastId = events.findLast(event => event.id)?.id ?? lastId;
      yield {lastId, changes: events.filter(event => event.key !== undefined)};
      const end = events.find(event => event.code);
      if (end) throw failure(end.code, end.message);
    }
  } finally {
    reader.cancel().catch(() => {}); // fails if the stream is already broken
  }
}

function eventOf(block) {
  const lines = block.split('\n').map(line => line.split(/: ?(.*)/s));
  const {id, event, data} = Object.fromEntries(lines);
  return {id, type: event, ...(data && parse(data))};
}

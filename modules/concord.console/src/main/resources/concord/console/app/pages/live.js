// A watch. A pause closes the stream, and resuming continues after the last event received.
import {get} from '../api/http.js';
import {watch} from '../api/watch.js';
import {inline} from '../lib/bytes.js';
import {clock, count, shorten} from '../lib/format.js';
import {html, useEffect, useRef, useState} from '../lib/preact.js';
import {useSession} from '../session.js';
import {Curl} from '../ui/action.js';
import {Checks, Field, Form} from '../ui/form.js';
import {Badge, Card, Notice, Page, Table} from '../ui/layout.js';
import {KeyLink} from '../ui/value.js';

const MAX_ROWS = 500;
const TONES = {put: 'good', delete: 'bad', expire: 'warn'};
const TYPES = Object.keys(TONES);
const TRANSIENT = ['UNREACHABLE', 'CLUSTER_UNAVAILABLE', 'OVERLOADED', 'TIMEOUT'];

const sleep = millis => new Promise(resolve => setTimeout(resolve, millis));
const preview = entry => entry?.value && shorten(inline(entry));

const COLUMNS = {
  Time: change => clock(change.time),
  Revision: change => change.revision,
  Change: ({type}) => html`<${Badge} tone=${TONES[type]}>${type}<//>`,
  Key: change => html`<${KeyLink} of=${change} />`,
  Value: change => change.value && html`<code>${change.value}</code>`,
  Previous: change => change.previous && html`<code class="muted">${change.previous}</code>`,
};

export default function Live() {
  const [prefix] = useSession().prefixes('read');
  const [query, setQuery] = useState({prefix});
  const apply = values => setQuery({...values, types: values.all('types').join(',')});
  return html`
    <${Page} title="Live" about="Changes as they are committed. Pausing skips nothing.">
      <${Card}>
        <${Form} class="fields" onSubmit=${apply}>
          <${Field} label="Prefix" name="prefix" defaultValue=${prefix} />
          <${Field} label="Pattern" name="pattern" placeholder="RE2 regex" />
          <${Field} label="From revision" name="from_revision" pattern="[0-9]+" placeholder="now" />
          <${Checks} label="Types" name="types" options=${TYPES} initial=${TYPES} />
          <button class="primary">Watch</button>
        <//>
      <//>
      <${Feed} key=${query} query=${query} />
    <//>`;
}

function Feed({query}) {
  const [isPaused, setPaused] = useState(false);
  const {rows, total, isConnected, error} = useChanges(query, isPaused);
  const state = error ? 'Stopped' : isPaused ? 'Paused' : isConnected ? 'Watching' : 'Connecting';
  const toggle = html`
    <button onClick=${() => setPaused(!isPaused)}>${isPaused ? 'Resume' : 'Pause'}</button>`;
  const actions = html`
    <span role="status"><${Badge} tone=${state === 'Watching' ? 'good' : 'warn'}>${state}<//></span>
    ${!error && toggle}`;
  const stopped =
    error &&
    html`
    <${Notice} tone="bad">
      The watch stopped: ${error.message}. Press Watch to start a new one.
    <//>`;
  return html`
    <${Card} title=${count(total, 'change')} actions=${actions}>
      ${stopped}
      <${Table} label="Changes" columns=${COLUMNS} rows=${rows} id="number"
        empty="No changes yet." />
      ${total > MAX_ROWS && html`<small>The newest ${MAX_ROWS} are shown.</small>`}
      <${Curl} request=${get('/watch', query)} />
    <//>`;
}

function appended({rows, total}, changes) {
  const added = changes.map((change, at) => ({
    ...change,
    number: total + at,
    value: preview(change),
    previous: preview(change.previous),
  }));
  return {rows: [...added.reverse(), ...rows].slice(0, MAX_ROWS), total: total + changes.length};
}

function useChanges(query, isPaused) {
  const [feed, setFeed] = useState({rows: [], total: 0});
  const [connection, setConnection] = useState({});
  const position = useRef();

  async function follow(signal) {
    while (!signal.aborted) {
      setConnection({});
      try {
        for await (const {lastId, changes} of watch(query, position.current, signal)) {
          if (signal.aborted) return;
          position.current = lastId;
          setFeed(last => appended(last, changes));
          setConnection({isConnected: true});
          if (!document.hidden) await sleep(100); // lets changes gather, to render them in batches
        }
      } catch (error) {
        if (signal.aborted) return;
        if (error.code && !TRANSIENT.includes(error.code)) return setConnection({error});
      }
      await sleep(1000);
    }
  }

  useEffect(() => {
    const controller = new AbortController();
    if (!isPaused) follow(controller.signal);
    return () => controller.abort();
  }, [isPaused]);
  return {...feed, ...connection};
}

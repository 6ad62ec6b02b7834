// This member's audit trail. Reading it is audited too, so the page does not poll.
import {call, get} from '../api/http.js';
import {dateTime, micros, NONE, shorten} from '../lib/format.js';
import {useCall, useLoad} from '../lib/hooks.js';
import {html, useState} from '../lib/preact.js';
import {Curl} from '../ui/action.js';
import {Field, Form} from '../ui/form.js';
import {Badge, Card, LoadedTable, Notice, Page} from '../ui/layout.js';

const LIMIT = 100;

const instant = local => local && new Date(local).toISOString();
const subjectOf = event =>
  event.key ?? event.metadata?.name ?? event.metadata?.made ?? shorten(event.key_hash ?? '', 19);

const details = event => html`
  <details>
    <summary>${event.operation}</summary>
    <pre tabindex="0">${JSON.stringify(event, null, 2)}</pre>
  </details>`;

export default function Audit() {
  const [filter, setFilter] = useState({});
  const request = get('/audit', {...filter, limit: LIMIT});
  const state = useLoad(signal => call(request, signal), [filter]);
  const tokens = useCall(get('/tokens')).data?.tokens ?? [];
  const apply = values =>
    setFilter({...values, from: instant(values.from), to: instant(values.to)});
  const older = () => setFilter({...filter, to: state.data.events.at(-1).timestamp});
  const columns = {
    Time: event => dateTime(event.timestamp),
    Operation: details,
    Subject: event => html`<code>${subjectOf(event)}</code>`,
    Result: ({result}) => html`<${Badge} tone=${result === 'ok' ? 'good' : 'bad'}>${result}<//>`,
    Token: ({user}) => tokens.find(token => token.id === user)?.name ?? user ?? NONE,
    Client: event => event.remote,
    Duration: event => micros(event.duration_us),
  };
  const more = html`
    <div><button onClick=${older}>Older</button></div>`;
  const trail = html`
    <${Card}>
      <${Form} class="fields" onSubmit=${apply}>
        <${Field} label="Operation" name="operation" placeholder="kv.put or kv.*" />
        <${Field} label="Token id" name="user" list="token-ids" />
        <${Field} label="Result" name="result" placeholder="ok or a code" />
        <${Field} label="From" name="from" type="datetime-local" />
        <${Field} label="To" name="to" type="datetime-local" />
        <button class="primary">Search</button>
      <//>
      <datalist id="token-ids">${tokens.map(
        it => html`
        <option value=${it.id}>${it.name}</option>`,
      )}</datalist>
    <//>
    <${Card}>
      <${LoadedTable} label="Audit events" state=${state} list="events" columns=${columns}
        id="event_id" empty="No events match." />
      ${state.data?.events.length === LIMIT && more}
      <${Curl} request=${request} />
    <//>`;
  const off = html`
    <${Notice}>This member keeps no audit trail. Set audit.enabled to start one.<//>`;
  return html`
    <${Page} title="Audit trail"
      about="Requests to this member, newest first. Each member keeps its own trail.">
      ${state.error?.code === 'NOT_FOUND' ? off : trail}
    <//>`;
}

// The plan and the matches of a query, with export and deletion.
import {call, post} from '../../api/http.js';
import {download, tabulate, toCsv, toJsonLines} from '../../lib/export.js';
import {count, shorten} from '../../lib/format.js';
import {useCall, usePages} from '../../lib/hooks.js';
import {stringify} from '../../lib/json.js';
import {html} from '../../lib/preact.js';
import {useSession} from '../../session.js';
import {Action, Curl} from '../../ui/action.js';
import {Select, TypeToConfirm} from '../../ui/form.js';
import {Card, Loaded, Notice, Pager, Table} from '../../ui/layout.js';
import {KeyLink} from '../../ui/value.js';
import {describe} from './plan.js';

const PAGE_SIZE = 50;

/** The largest limit that the API accepts. One request reads all matches at one revision. */
const ALL = 2 ** 31 - 2;

export function Results({query}) {
  const {may} = useSession();
  const plan = useCall(post('/query/explain', query)).data;
  const total = useCall(post('/query/count', query)).data?.count;
  const pages = usePages(cursor =>
    post('/query', {limit: PAGE_SIZE, ...query, ...(cursor && {cursor, offset: undefined})}),
  );
  const title = total === undefined ? 'Results' : count(total, 'match', 'matches');
  const actions = total > 0 && [
    html`<${Export} query=${query} />`,
    may('delete', JSON.parse(query.prefix ?? null) ?? '') &&
      html`<${Delete} query=${query} matches=${title} />`,
  ];
  return html`
    <${Card} title=${title} actions=${actions}>
      ${plan && html`<${Notice}>${describe(plan, query)}<//>`}
      <${Loaded} state=${pages} view=${table} />
      <${Pager} pages=${pages} />
      <${Curl} request=${pages.request} />
    <//>`;
}

function table({entries}) {
  const {columns, rows} = tabulate(entries);
  const cell = name => (entry, at) => {
    const text = rows[at].get(name);
    return text && html`<code>${entry.encoding ? '(raw bytes)' : shorten(text)}</code>`;
  };
  const all = {
    Key: entry => html`<${KeyLink} of=${entry} />`,
    ...Object.fromEntries(columns.map(name => [name, cell(name)])),
    Revision: entry => entry.revision,
  };
  return html`
    <${Table} label="Results" columns=${all} rows=${entries} empty="No entries match." />`;
}

function Export({query}) {
  async function run(request, {format}) {
    const {entries} = await call(request);
    download(`concord-query.${format}`, format === 'csv' ? toCsv(entries) : toJsonLines(entries));
  }
  return html`
    <${Action} label="Export" title="Export all matches" done="Exported"
      request=${() => post('/query', {limit: ALL, ...query})} run=${run}>
      <${Select} label="Format" name="format" options=${{jsonl: 'JSON lines', csv: 'CSV'}}
        hint="In CSV, text that looks like a formula gets a leading apostrophe." />
      <p>
        The browser builds the file in memory. Use <code>concord export</code> for large stores.
      </p>
    <//>`;
}

const Delete = ({query, matches}) => html`
  <${Action} label="Delete matches" title="Delete all matches?" danger
    request=${() => post('/query/delete', query)}
    result=${({deleted}) => `Deleted ${count(deleted, 'key')}.`}>
    <p>This query had ${matches}. Every key that matches when you confirm will be deleted.</p>
    <pre>${stringify(query)}</pre>
    <${TypeToConfirm} word="delete" />
  <//>`;

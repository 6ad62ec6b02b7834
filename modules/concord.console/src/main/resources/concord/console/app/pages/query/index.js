// Builds a query by form or as JSON.
import {fields, pretty, raw, rawOrString, stringify} from '../../lib/json.js';
import {html, useState} from '../../lib/preact.js';
import {useSession} from '../../session.js';
import {Field, Form, IncludeRaw, Rows, Select, Switch, valuesOf} from '../../ui/form.js';
import {Card, Failure, Page} from '../../ui/layout.js';
import {OPERATORS} from './plan.js';
import {Results} from './results.js';

function fromForm(values) {
  const predicates = values.all('row').flatMap(row => {
    const [field, op, text] = ['field', 'op', 'value'].map(name => values[name + row]);
    if (!field && !text) return [];
    const pointer = field.replace(/^(?=[^/])/, '/');
    return {field: pointer, op, value: op === 'exists' ? undefined : rawOrString(text)};
  });
  const where = predicates.length > 1 ? {[values.junction]: predicates} : predicates[0];
  return stringify({
    prefix: values.prefix || undefined,
    pattern: values.pattern || undefined,
    where: where && values.raw ? {include_raw: where} : where,
  });
}

/** The fields of the query, each as raw JSON. */
function parseQuery(text) {
  if (!raw(text).text.startsWith('{')) throw new Error('A query must be a JSON object.');
  return Object.fromEntries([...fields(text)].map(([name, value]) => [name, raw(value)]));
}

const condition = row => html`
  <${Field} label="Field" name="field${row}" placeholder="/path/to/field" />
  <${Select} label="Operator" name="op${row}" options=${OPERATORS} />
  <${Field} label="Value" name="value${row}" placeholder="text or JSON" />`;

export default function Query() {
  const [prefix] = useSession().prefixes('read');
  const [json, setJson] = useState();
  const [{query, error}, setSubmitted] = useState({});
  const switchTo = mode =>
    setJson(mode === 'JSON' && pretty(fromForm(valuesOf(document.forms.query))));
  function submit(values) {
    try {
      setSubmitted({query: parseQuery(json ? values.json : fromForm(values))});
    } catch (error) {
      setSubmitted({error});
    }
  }
  const modes = html`
    <${Switch} label="Input" options=${['Form', 'JSON']} value=${json ? 'JSON' : 'Form'}
      onChange=${switchTo} />`;
  const editor = html`
    <${Field} label="Query as JSON" name="json" as="textarea" rows="10"
      defaultValue=${json} />`;
  return html`
    <${Page} title="Query" about="Find entries by key and by the fields of their values."
      actions=${modes}>
      <${Form} name="query" class="card" onSubmit=${submit}>
        <div class="stack" hidden=${Boolean(json)}>
          <div class="fields">
            <${Field} label="Key prefix" name="prefix" defaultValue=${prefix} />
            <${Field} label="Key pattern" name="pattern" placeholder="RE2 regex" />
            <${Select} label="Match" name="junction"
              options=${{and: 'all conditions', or: 'any condition'}} />
          </div>
          <${Rows} noun="condition" view=${condition} />
          <${IncludeRaw} />
        </div>
        ${json && editor}
        <${Failure} error=${error} />
        <div><button class="primary">Run query</button></div>
      <//>
      ${query && html`<${Results} key=${query} query=${query} />`}
    <//>`;
}

// The past versions of a key, and the difference between any two.
import {history} from '../../api/keys.js';
import {useLoad} from '../../lib/hooks.js';
import {html, useState} from '../../lib/preact.js';
import {Select} from '../../ui/form.js';
import {Card, Loaded} from '../../ui/layout.js';
import {Diff} from '../../ui/value.js';

export function History({entry, step}) {
  const [limit, setLimit] = useState(step);
  // Choosing a version freezes the list, so that a busy key does not move it away.
  const [chosen, setChosen] = useState({});
  const newest = chosen.newest ?? entry;
  const state = useLoad(signal => history(newest, limit, signal), [newest.revision, limit]);
  const {from = 1, to = 0} = chosen;

  function view({versions}) {
    if (!versions[from] || !versions[to]) return null;
    const options = versions.map(it => `Version ${it.version}, revision ${it.revision}`);
    const choose = end => event => setChosen({...chosen, newest, [end]: event.target.value});
    return html`
      <div class="fields">
        <${Select} label="From" options=${options} value=${from} onChange=${choose('from')} />
        <${Select} label="To" options=${options} value=${to} onChange=${choose('to')} />
      </div>
      <${Diff} before=${versions[from]} after=${versions[to]} />`;
  }

  const actions = [
    newest.revision !== entry.revision &&
      html`<button onClick=${() => setChosen({})}>Show latest</button>`,
    state.data?.more && html`<button onClick=${() => setLimit(limit + step)}>Load older</button>`,
  ];
  return html`
    <${Card} title="History" actions=${actions}>
      <${Loaded} state=${state} view=${view} />
      ${state.data?.compacted && html`<small>Older versions are not in the retained history.</small>`}
    <//>`;
}

// Every change goes through one dialog: a question or form, its curl command, and the outcome.
import {call, curl} from '../api/http.js';
import {shorten} from '../lib/format.js';
import {refresh, shared} from '../lib/hooks.js';
import {html, useEffect, useLayoutEffect, useRef, useState} from '../lib/preact.js';
import {useRoute} from '../lib/router.js';
import {Form, valuesOf} from './form.js';
import {Failure} from './layout.js';

const dialog = shared();
const toast = shared();

/** Opens a dialog outside the page, so that it keeps what the user saw while the page reloads. */
export const open = content => dialog.set(html`<div key=${{}}>${content}</div>`);

export function Overlays() {
  const message = toast.use();
  useLayoutEffect(() => () => dialog.set(), [useRoute()]); // leaving a page closes its dialog
  useEffect(() => {
    const timer = setTimeout(() => toast.set(), 5000);
    return () => clearTimeout(timer);
  }, [message]);
  return html`${dialog.use()}<div class="toast" role="status">${message}</div>`;
}

/** A button that opens an `ActionDialog`. */
export function Action({label, primary, ...rest}) {
  const show = () => open(html`<${ActionDialog} title=${label} confirm=${label} ...${rest} />`);
  const kind = primary ? 'primary' : rest.danger && 'danger';
  return html`<button type="button" class=${kind} onClick=${show}>${label}</button>`;
}

/**
 * `request(values)` builds the request from the form, and `run(request, values)` sends it. The
 * dialog then shows `result(data)`, or closes with the message `done`.
 */
export function ActionDialog({title, confirm, danger, request, run, result, done, children}) {
  const element = useRef();
  const [preview, setPreview] = useState();
  const [{busy, error, outcome}, setState] = useState({});
  const close = () => element.current?.close();
  const closed = event => event.target.isConnected && dialog.set();

  async function updatePreview() {
    try {
      setPreview(await request(valuesOf(element.current.querySelector('form'))));
    } catch {
      setPreview(); // the input is incomplete; submitting it says why
    }
  }

  async function submit(values) {
    if (busy) return;
    setState({busy: true});
    try {
      const built = await request(values);
      const data = await (run ? run(built, values) : call(built));
      if (result && element.current) setState({outcome: result(data)});
      else {
        close();
        toast.set(done ?? `${confirm}: done`);
      }
    } catch (error) {
      if (element.current) setState({error});
      else toast.set(`${confirm} failed: ${error.message}`);
    }
    refresh();
  }

  useLayoutEffect(() => element.current.showModal(), []);
  useEffect(() => void updatePreview(), [request]);
  useEffect(() => outcome && element.current.querySelector('.close').focus(), [outcome]);

  const button = html`
    <button class="primary ${danger ? 'danger' : ''}" aria-disabled=${busy}>
      ${busy ? 'Working…' : confirm}
    </button>`;
  return html`
    <dialog ref=${element} aria-labelledby="dialog-title" onClose=${closed}>
      <${Form} class="stack" onSubmit=${submit} onInput=${updatePreview}>
        <h2 id="dialog-title">${title}</h2>
        ${outcome ? html`<div class="stack" role="status">${outcome}</div>` : children}
        <${Failure} error=${error} />
        <${Curl} request=${preview} />
        <div class="row end">
          <button type="button" class="close" onClick=${close}>
            ${outcome || busy ? 'Close' : 'Cancel'}
          </button>
          ${!outcome && button}
        </div>
      <//>
    </dialog>`;
}

export const Curl = ({request}) => html`
  <details class="curl">
    <summary>Show as curl</summary>
    ${request ? html`<${Copyable} text=${curl(request)} />` : 'Complete the form first.'}
  </details>`;

export function Copyable({text}) {
  const element = useRef();
  const [copied, setCopied] = useState();
  // The clipboard API needs HTTPS or loopback. Elsewhere the full text is shown and selected.
  const {clipboard} = navigator;
  const select = () => getSelection().selectAllChildren(element.current);
  const copy = () => clipboard.writeText(text).then(() => setCopied(text), select);
  return html`
    <div class="copyable">
      <pre ref=${element} tabindex="0">${clipboard ? shorten(text, 4000) : text}</pre>
      <button type="button" aria-live="polite" onClick=${clipboard ? copy : select}>
        ${copied === text ? 'Copied' : clipboard ? 'Copy' : 'Select'}
      </button>
    </div>`;
}

// The holders and waiters of locks, elections and semaphores.
import {call, get} from '../../api/http.js';
import {deleteKey, write} from '../../api/keys.js';
import {isOfGroup} from '../../api/partitions.js';
import {dateTime, NONE, shorten} from '../../lib/format.js';
import {useLoad} from '../../lib/hooks.js';
import {raw} from '../../lib/json.js';
import {html} from '../../lib/preact.js';
import {POLL_MS, useSession} from '../../session.js';
import {Action} from '../../ui/action.js';
import {Badge, Card, LoadedTable, Notice, Page} from '../../ui/layout.js';
import {Countdown, leaseLink} from '../../ui/value.js';
import {LeaseDetail, Leases, Revoke} from './leases.js';
import {Partitions} from './partitions.js';

const KINDS = {
  election: 'Election',
  lock: 'Lock',
  'read-lock': 'Read-write lock (read)',
  'write-lock': 'Read-write lock (write)',
  semaphore: 'Semaphore',
  shedlock: 'ShedLock',
  'etcd-lock': 'etcd lock',
  'etcd-election': 'etcd election',
};

async function load(readsAll, signal) {
  const [{leases}, listed] = await Promise.all([
    call(get('/leases', {with_keys: readsAll}), signal),
    call(get('/holds'), signal),
  ]);
  return {...listed, leases, places: listed.holds.filter(hold => !isOfGroup(hold))};
}

export default function Locks({params}) {
  const session = useSession();
  const readsAll = session.may('read', '');
  const state = useLoad(signal => load(readsAll, signal), [readsAll], POLL_MS);
  const unreadable = state.data?.unreadable ?? [];
  const columns = {
    Name: place => html`<code>${place.name}</code>`,
    Kind: place => KINDS[place.kind],
    State: stateOf,
    Client: place => (place.holder ? html`<code>${shorten(place.holder)}</code>` : NONE),
    Since: place => html`<${Since} place=${place} />`,
    'Fencing token': place => place.token,
    Lease: place => (place.lease ? leaseLink(place.lease) : expiryOf(place)),
    Actions:
      session.maySomewhere('delete') &&
      (place => session.may('delete', place.key) && revokeOf(place)),
  };
  const cut = html`
    <${Notice}>There are too many keys to show, so a queue or a group may be incomplete.<//>`;
  const missing = html`
    <${Notice}>
      Locks may be missing: your token may not read all keys under ${unreadable.join(', ')}
    <//>`;
  return html`
    <${Page} title="Locks and leases"
      about="Revoking a holder breaks its lock, or makes it step down as leader.">
      ${params.lease && html`<${LeaseDetail} key=${params.lease} id=${params.lease} />`}
      <${Card} title="Locks">
        <${LoadedTable} label="Locks" state=${state} list="places" columns=${columns} id="key"
          empty=${readsAll ? 'No lock is held.' : 'Your token sees no locks.'} />
        ${state.data?.cut && cut}
        ${unreadable.length > 0 && missing}
        ${!readsAll && html`<small>Finding etcd's locks needs a token that reads all keys.</small>`}
      <//>
      <${Partitions} state=${state} />
      <${Leases} state=${state} />
    <//>`;
}

const expiryOf = place =>
  place.ttl
    ? html`none; expires in<br /><${Countdown} of=${place} />`
    : html`<${Badge} tone="warn">never expires<//>`;

function revokeOf(place) {
  const {key, name, kind, ahead, lease, revision} = place;
  const client = shorten(place.holder) || 'its client';
  const what = `${ahead ? 'a place in the queue of ' : ''}${name} (${KINDS[kind]})`;
  const title = `Take ${what} from ${client}?`;
  if (place.owns_lease) return html`<${Revoke} id=${lease} title=${title} />`;
  const effect =
    kind === 'shedlock'
      ? 'The job can then start again. ShedLock does not stop the one that is running.'
      : html`This deletes <code>${key}</code>, which no longer blocks the waiters behind it.`;
  return html`
    <${Action} label="Revoke" title=${title} danger done="Lock broken"
      request=${() => deleteKey(key, {mod_revision: raw(revision)})} run=${write}>
      <p>${effect}</p>
    <//>`;
}

function stateOf({ahead, kind}) {
  const has = kind === 'election' ? 'leads' : 'holds';
  if (ahead === 0) return html`<${Badge} tone="good">${has}<//>`;
  // Only the clients know how many permits a semaphore has.
  if (kind === 'semaphore') return html`<${Badge}>position ${ahead + 1}<//>`;
  return html`<${Badge} tone="warn">waits behind ${ahead}<//>`;
}

/** Replays run one at a time, because a browser opens only six connections to a server. */
let lastReplay = Promise.resolve();

function Since({place}) {
  function replay(signal) {
    const time = lastReplay.then(() => call(get('/holds/since', {key: place.key}), signal));
    lastReplay = time.catch(() => {});
    return time;
  }
  const {data} = useLoad(replay, [place.token, place.ahead === 0]);
  return !data ? NONE : data.since ? dateTime(data.since) : 'before the retained history';
}

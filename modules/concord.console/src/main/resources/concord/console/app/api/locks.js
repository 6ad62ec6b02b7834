// Reads the queues that Concord's recipes keep: one leased key per holder or waiter, named
// KIND/NAME/LEASE and ordered by create revision. That revision is the fencing token.
// Waiters count every key under KIND/NAME/, so one with another name or no lease is a place too.
// etcd's locks and elections are the same, but have any name, no KIND and a raw value.
// ShedLock's are one key with a TTL. Core's ClaimReader does the same for the command line.
import {textOf} from '../lib/bytes.js';
import {call, get} from './http.js';
import {watch} from './watch.js';

// LockPrefixesTest compares these prefixes with those of Claim.Kind.
const RWLOCKS = 'rwlocks/';
const SHEDLOCK = 'shedlock/';
export const KINDS = {
  'elections/': 'Election',
  'locks/': 'Lock',
  [RWLOCKS]: 'Read-write lock',
  'semaphores/': 'Semaphore',
  [SHEDLOCK]: 'ShedLock',
};

const PLACE = /^(-?[0-9a-f]{1,16})([rw]?)$/;

const order = (a, b) => Number(BigInt(a.create_revision) - BigInt(b.create_revision));

/** A reader waits only for earlier writers. Only etcd's clients also wait for longer names. */
const blocks = (other, place) =>
  !other.key_encoding &&
  other.key.startsWith(place.queue) &&
  (place.isEtcd || !other.key.includes('/', place.queue.length)) &&
  order(other, place) < 0 &&
  (place.mode !== 'r' || other.key.endsWith('w'));

function placeOf(entry) {
  const {key, lease} = entry;
  const queue = key.slice(0, key.lastIndexOf('/') + 1);
  const [, id, mode] = (lease && key.slice(queue.length).match(PLACE)) || [];
  if (queue && id && entry.encoding && id === BigInt(lease).toString(16)) {
    const kind = entry.value === '""' ? 'etcd lock' : 'etcd election';
    const name = queue.slice(0, -1);
    return {...entry, kind, name, mode, queue, isEtcd: true, ownsLease: true};
  }
  const root = !entry.key_encoding && Object.keys(KINDS).find(it => key.startsWith(it));
  if (root === SHEDLOCK) return shedLockOf(entry);
  if (!root || queue === root) return [];
  return {
    ...entry,
    kind: KINDS[root],
    name: queue.slice(root.length, -1),
    mode: root !== RWLOCKS ? '' : key.endsWith('w') ? 'w' : 'r',
    queue,
    ownsLease: id?.length === 16,
  };
}

/** The value is the time, an id and the holder. */
function shedLockOf(entry) {
  const [time, , ...client] = (textOf(entry) ?? '').split(' ');
  const name = entry.key.slice(SHEDLOCK.length);
  const value = JSON.stringify(client.join(' '));
  return {...entry, kind: 'ShedLock', name, mode: '', ahead: 0, value, time};
}

/** The places among the entries, by queue, each with the number of places `ahead` of it. */
export function placesOf(entries) {
  const all = entries.flatMap(placeOf);
  const queued = all.filter(place => place.queue);
  const places = queued.map(place => ({
    ...place,
    ahead: queued.filter(it => blocks(it, place)).length,
  }));
  const jobs = all.filter(place => !place.queue);
  return [...places.sort((a, b) => a.queue.localeCompare(b.queue) || order(a, b)), ...jobs];
}

/**
 * The time at which a waiter joined its queue, or at which a holder's last predecessor left.
 * Entries have no timestamps, so this replays the history; it throws COMPACTED if that is gone.
 */
export async function since(place, signal) {
  if (!place.queue) return Date.parse(place.time) ? place.time : undefined;
  const {queue: prefix, create_revision: revision} = place;
  const awaited = new Set();
  if (place.ahead === 0 && place.kind !== 'Semaphore') {
    const {entries} = await call(get('/kv', {prefix, revision, keys_only: true}), signal);
    entries.filter(other => blocks(other, place)).forEach(other => awaited.add(other.key));
  }
  for await (const {changes} of watch({prefix, from_revision: revision}, undefined, signal)) {
    for (const change of changes) {
      if (change.type !== 'put') awaited.delete(change.key);
      if (awaited.size === 0) return change.time;
    }
  }
}

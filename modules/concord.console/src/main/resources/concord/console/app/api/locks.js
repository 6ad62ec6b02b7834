// Reads the queues that Concord's recipes keep: one leased key per holder or waiter, named
// KIND/NAME/LEASE and ordered by create revision. That revision is the fencing token.
// etcd's locks and elections are the same, but have any name, no KIND and a raw value.
import {call, get} from './http.js';
import {watch} from './watch.js';

export const KINDS = {
  'locks/': 'Lock',
  'rwlocks/': 'Read-write lock',
  'elections/': 'Election',
  'semaphores/': 'Semaphore',
};

const PLACE = /^(.*\/)(-?[0-9a-f]{1,16})([rw]?)$/s;

const order = (a, b) => Number(BigInt(a.create_revision) - BigInt(b.create_revision));

/** A reader waits only for earlier writers. Only etcd's clients also wait for longer names. */
const blocks = (other, place) =>
  other.key.startsWith(place.queue) &&
  (place.isEtcd || !other.key.includes('/', place.queue.length)) &&
  order(other, place) < 0 &&
  (place.mode !== 'r' || other.key.endsWith('w'));

function placeOf(entry) {
  const [, queue, id, mode] = entry.key.match(PLACE) ?? [];
  if (entry.encoding && id === BigInt(entry.lease).toString(16)) {
    const kind = entry.value === '""' ? 'etcd lock' : 'etcd election';
    return {...entry, kind, name: queue.slice(0, -1), mode, queue, isEtcd: true};
  }
  const root = id?.length === 16 && Object.keys(KINDS).find(it => queue.startsWith(it));
  return root ? {...entry, kind: KINDS[root], name: queue.slice(root.length, -1), mode, queue} : [];
}

/** The places among the entries, by queue, each with the number of places `ahead` of it. */
export function placesOf(entries) {
  const all = entries.filter(entry => entry.lease).flatMap(placeOf);
  const places = all.map(place => ({...place, ahead: all.filter(it => blocks(it, place)).length}));
  return places.sort((a, b) => a.queue.localeCompare(b.queue) || order(a, b));
}

/**
 * The time at which a waiter joined its queue, or at which a holder's last predecessor left.
 * Entries have no timestamps, so this replays the history; it throws COMPACTED if that is gone.
 */
export async function since(place, signal) {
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

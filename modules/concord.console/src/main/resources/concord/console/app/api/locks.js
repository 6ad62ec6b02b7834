// Reads the queues that Concord's recipes keep: one leased key per holder or waiter, named
// KIND/NAME/LEASE and ordered by create revision. That revision is the fencing token.
import {call, get} from './http.js';
import {watch} from './watch.js';

export const KINDS = {
  'locks/': 'Lock',
  'rwlocks/': 'Read-write lock',
  'elections/': 'Election',
  'semaphores/': 'Semaphore',
};

const PLACE = /^(\w+\/)(.*)\/[0-9a-f]{16}([rw]?)$/s;

const order = (a, b) => Number(BigInt(a.create_revision) - BigInt(b.create_revision));

/** A reader waits only for earlier writers. Others wait for everything earlier. */
const blocks = (other, place) =>
  other.key.startsWith(place.queue) &&
  order(other, place) < 0 &&
  (place.mode !== 'r' || other.key.endsWith('w'));

/** The places among the entries, by queue, each with the number of places `ahead` of it. */
export function placesOf(entries) {
  const leased = entries.filter(entry => entry.lease && PLACE.test(entry.key));
  const places = leased.map(entry => {
    const [, root, name, mode] = entry.key.match(PLACE);
    const place = {...entry, kind: KINDS[root], name, mode, queue: `${root}${name}/`};
    return {...place, ahead: leased.filter(other => blocks(other, place)).length};
  });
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

// Requests for one key. Browsers and proxies rewrite paths such as `a/../b`, and `a/ttl` names
// another route, so only plain keys go into a path. Others go into a query or a transaction.
import {call, del, failure, get, post, put} from './http.js';
import {watch} from './watch.js';

export const isPlain = key =>
  key.split('/').every(part => /^\w[\w.:@-]*$/.test(part)) && !/^bulk\b|\/(ttl|touch)$/.test(key);

const txn = operation => post('/txn', {success: [operation]});

export const putKey = (key, fields) =>
  isPlain(key) ? put(`/kv/${key}`, fields) : txn({put: {key, ...fields}});

export const deleteKey = (key, fields) =>
  isPlain(key) ? del(`/kv/${key}`, fields) : txn({delete: {key, ...fields}});

export const touchKey = (key, ttl) =>
  isPlain(key) ? post(`/kv/${key}/touch`, {ttl}) : txn({touch: {key, ttl}});

export function getKey(key, revision) {
  const query = revision ? {revision} : {with_ttl: true};
  return isPlain(key) ? get(`/kv/${key}`, query) : get('/kv', {prefix: key, limit: 1, ...query});
}

const changed = () =>
  failure('CONDITION_FAILED', 'The key has changed meanwhile, so nothing was done.');

/** Sends a delete or a touch. A transaction reports an absent key in its body; this throws. */
export async function write(request) {
  const {responses} = await call(request).catch(error => {
    throw error.code === 'CONDITION_FAILED' ? changed() : error;
  });
  if (responses && Object.values(responses[0])[0].outcome !== 'done') throw changed();
}

/** The entry, now or at a revision; null if the key is absent. */
export async function read(key, revision, signal) {
  try {
    const data = await call(getKey(key, revision), signal);
    const entry = data.entries ? data.entries[0] : {key, ...data};
    return entry?.key === key ? entry : null;
  } catch (error) {
    if (error.code === 'NOT_FOUND') return null;
    throw error;
  }
}

const metadata = (key, query) => get('/kv', {prefix: key, limit: 1, keys_only: true, ...query});

/** The seconds that a key has left, read without its value. */
export async function timeLeft(key) {
  const [entry] = (await call(metadata(key, {with_ttl: true}))).entries;
  return entry?.key === key ? entry.ttl : undefined;
}

/** Up to `limit` versions, from `entry` back to its creation or to the end of the history. */
export async function history(entry, limit, signal) {
  const versions = [entry];
  try {
    while (versions.length < limit && versions.at(-1).version > 1) {
      const older = await read(entry.key, BigInt(versions.at(-1).revision) - 1n, signal);
      if (!older) return {versions, compacted: true}; // an expired version is not readable
      versions.push(older);
    }
    return {versions, more: versions.at(-1).version > 1};
  } catch (error) {
    if (error.code === 'COMPACTED') return {versions, compacted: true};
    throw error;
  }
}

/** The last `delete` or `expire` of a key in the history, with its `previous` entry; or null. */
export async function lastRemoval(key, signal) {
  const {revision: now} = await call(metadata(key), signal);
  // A busy store compacts meanwhile, so each attempt keeps further from the oldest revision.
  for (let from = 1, margin = 1; from <= now; margin *= 16) {
    // With require_leader, the server tells within two seconds how far it has read.
    const query = {key, from_revision: from, types: 'delete,expire', require_leader: true};
    let last = null;
    try {
      for await (const {lastId, changes} of watch(query, undefined, signal)) {
        last = changes.at(-1) ?? last;
        if (Number(lastId) >= now) return last;
      }
    } catch (error) {
      if (error.code !== 'COMPACTED') throw error;
      from = (await oldestRevision(key, now, signal)) + margin;
    }
  }
  return null;
}

/** Bisects, because a refusal has that revision only in its message. */
async function oldestRevision(key, now, signal) {
  let [gone, kept] = [0, now];
  while (kept - gone > 1) {
    const revision = gone + Math.floor((kept - gone) / 2);
    try {
      await call(metadata(key, {revision}), signal);
      kept = revision;
    } catch (error) {
      if (error.code !== 'COMPACTED') throw error;
      gone = revision;
    }
  }
  return kept;
}

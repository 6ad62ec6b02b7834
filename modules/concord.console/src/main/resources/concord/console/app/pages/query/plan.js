// A query plan in words.

export const OPERATORS = {
  '=': 'equals',
  '!=': 'differs from',
  '<': 'is less than',
  '<=': 'is at most',
  '>': 'is greater than',
  '>=': 'is at least',
  in: 'is in the array',
  exists: 'exists',
  'starts-with': 'starts with',
  contains: 'contains',
};

function inWords({and, or, not, field, op, value = ''}) {
  if (not) return `not (${inWords(not)})`;
  if (and || or) return `(${(and ?? or).map(inWords).join(and ? ' and ' : ' or ')})`;
  return `${field || 'the value'} ${OPERATORS[op]} ${value}`.trim();
}

function keysIn({from, to, to_inclusive}, query) {
  if (query.prefix && !query.range) return `the keys that start with ${query.prefix}`;
  const bound = (word, key) => (key ? ` ${word} "${key.key ?? key}"` : '');
  return `all keys${bound('from', from)}${bound(to_inclusive ? 'through' : 'up to', to)}`;
}

export function describe({index, predicate, range}, query) {
  const keys = keysIn(range, query);
  return index
    ? `Uses the index ${index} to find entries where ${inWords(predicate)}, among ${keys}.`
    : `Scans ${keys}${query.where ? ' and tests each value; no index applies' : ''}.`;
}

/** Says which operands are not text, though they may have been meant as text. */
export function literals({include_raw, and, or, not, value = ''}) {
  const inner = include_raw ?? and ?? or ?? not;
  if (inner) return [inner].flat().flatMap(literals);
  if (!/^[\w-]/.test(value)) return [];
  const kind = /\d/.test(value) ? 'a number' : 'a JSON literal';
  return [`${value} was read as ${kind}; write "${value}" for text.`];
}

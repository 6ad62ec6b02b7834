// A line diff by longest common subsequence.

/** Beyond this many line pairs, the changed region is shown as removed and then added. */
const MAX_PAIRS = 4_000_000;

const marked = (sign, lines) => lines.map(line => ({sign, line}));

/** The lines of both texts, each with the sign '-', '+' or ' '. */
export function diff(before, after) {
  const [a, b] = [before.split('\n'), after.split('\n')];
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  return [
    ...marked(' ', a.slice(0, head)),
    ...align(a.slice(head, a.length - tail), b.slice(head, b.length - tail)),
    ...marked(' ', a.slice(a.length - tail)),
  ];
}

function align(a, b) {
  if (a.length * b.length > MAX_PAIRS) return [...marked('-', a), ...marked('+', b)];
  const common = Array.from({length: a.length + 1}, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i][j] =
        a[i] === b[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  const lines = [];
  let [i, j] = [0, 0];
  while (i < a.length && j < b.length) {
    const sign = a[i] === b[j] ? ' ' : common[i + 1][j] >= common[i][j + 1] ? '-' : '+';
    lines.push({sign, line: sign === '+' ? b[j] : a[i]});
    if (sign !== '+') i++;
    if (sign !== '-') j++;
  }
  return [...lines, ...marked('-', a.slice(i)), ...marked('+', b.slice(j))];
}

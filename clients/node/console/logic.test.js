// The modules of the console that need no browser.
import assert from 'node:assert/strict';
import {test} from 'node:test';

const load = file =>
  import(`../../../modules/concord.console/src/main/resources/concord/console/app/${file}.js`);
const {parse, pretty, raw, stringify} = await load('lib/json');
const {diff} = await load('lib/diff');
const {toCsv, toJsonLines} = await load('lib/export');
const {placesOf} = await load('api/locks');
const {findings} = await load('pages/overview/findings');

test('values and revisions keep every digit', () => {
  const text =
    '{"key":"value","value":{"9":1.0,"value":["\\"}",-0,{}]},"revision":9007199254740993}';
  const entry = parse(text);
  assert.equal(entry.revision, '9007199254740993');
  assert.equal(toJsonLines([entry]), `${text}\n`);
  assert.equal(stringify({value: raw(pretty(entry.value))}), `{"value":${entry.value}}`);
  assert.throws(() => raw('1,"ttl":1'), /not valid JSON/);
});

test('CSV keeps text as text and numbers as numbers', () => {
  const value = '{"=a":"-1","b":-1.50,"c":" @x","d":"a\\"\\n,b","e":[1,2]}';
  assert.equal(
    toCsv([{key: '+k', revision: 1, value}]),
    `"key","revision","/=a","/b","/c","/d","/e"\r\n"'+k",1,"'-1",-1.50,"' @x","a""\n,b","[1,2]"\r\n`,
  );
});

test('a diff contains both texts and keeps their common lines', () => {
  const cases = [
    ['abcabba', 'cbabac', 4],
    ['aa', 'aaa', 2],
    ['abc', 'abc', 3],
    ['a', 'b', 0],
  ];
  for (const [before, after, common] of cases) {
    const lines = diff([...before].join('\n'), [...after].join('\n'));
    const without = signs => lines.map(it => (signs.includes(it.sign) ? '' : it.line)).join('');
    assert.deepEqual([without('+'), without('-'), without('+-').length], [before, after, common]);
  }
});

test('readers share a lock, but wait for an earlier writer', () => {
  const entries = [...'rrwr'].map((mode, at) => ({
    key: `rwlocks/a/${String(9 - at).repeat(16)}${mode}`,
    lease: 1,
    create_revision: at,
  }));
  assert.deepEqual(
    placesOf(entries.reverse()).map(place => place.ahead),
    [0, 0, 2, 1],
  );
});

test('the findings of a limping cluster of seven come worst first', () => {
  const time = '2026-01-01T00:00:00Z';
  const members = [0, 0, 0, 0, 5000, null, null].map((lag_entries, at) => ({
    id: `n${at}`,
    lag_entries,
  }));
  const sample = {
    commit_p50_us: 200_000,
    store_bytes: 95,
    store_max_bytes: 100,
    disk_free_bytes: 1,
  };
  const found = findings(
    {ready: true, leader: 'n0', members},
    {
      time,
      skewMs: 900,
      disk_reserve_bytes: 2,
      certificates: {'tls.cert': '2025-01-01T00:00:00Z'},
      events: [
        ...Array(4).fill({time, type: 'leader_changed', leader: 'n0'}),
        {time, type: 'backup_failed'},
      ],
      samples: Array(5).fill(sample),
    },
  );
  const checks = tone =>
    found
      .filter(it => it.tone === tone)
      .map(it => it.check)
      .join();
  assert.equal(checks('bad'), 'Disk,tls.cert');
  assert.equal(checks('warn'), 'Quorum,Lag,Elections,Failures,Commits,Memory,Clock');
  assert.equal(found[2].text, '5 of 7 voters respond; 1 more may fail.');
});

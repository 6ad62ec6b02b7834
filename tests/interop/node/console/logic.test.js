// The modules of the console that need no browser.
import assert from 'node:assert/strict';
import {test} from 'node:test';

const load = file =>
  import(`../../../../modules/concord.console/src/main/resources/concord/console/app/${file}.js`);
const {parse, pretty, raw, stringify} = await load('lib/json');
const {micros, size} = await load('lib/format');
const {diff, folded} = await load('lib/diff');
const {toCsv, toJsonLines} = await load('lib/export');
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

test('a quantity that rounds up to the next unit uses that unit', () => {
  assert.deepEqual([size(2 ** 30 - 1), size(1023), micros(999.9)], ['1 GiB', '1023 B', '1 ms']);
});

test('CSV keeps text as text and numbers as numbers', () => {
  const value = '{"=a":"-1","b":-1.50,"c":" @x","d":"a\\"\\n,b","e":[1,2]}';
  assert.equal(
    toCsv([{key: '+k', revision: 1, value}]),
    `"key","revision","/=a","/b","/c","/d","/e","value"\r\n"'+k",1,"'-1",-1.50,"' @x","a""\n,b","[1,2]","${value.replaceAll('"', '""')}"\r\n`,
  );
});

test('an export keeps TTLs and leases', () => {
  const entries = [
    {key: 'a', revision: 1, value: '1', ttl: 60},
    {key: 'b', revision: 2, value: '2', ttl: null, lease: 7},
  ];
  assert.equal(
    toCsv(entries),
    '"key","revision","ttl","lease","value"\r\n"a",1,60,,1\r\n"b",2,,7,2\r\n',
  );
  assert.equal(
    toJsonLines(entries),
    '{"key":"a","revision":1,"value":1,"ttl":60}\n{"key":"b","revision":2,"value":2,"lease":7}\n',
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

test('a folded diff keeps every changed line, and three lines around it', () => {
  const before = [...'abcdefghijklmnopqrstuvwxyz'].join('\n');
  const rows = folded(diff(before, before.replace('b', 'B').replace('m', 'M')));
  assert.equal(
    rows.map(({sign, line}) => sign.trim() + line).join(),
    'a,-b,+B,c,d,e,⋯ 4 unchanged lines,j,k,l,-m,+M,n,o,p,⋯ 10 unchanged lines',
  );
});

test('the findings of a limping cluster of seven come worst first', () => {
  const time = '2026-01-01T00:00:00Z';
  const members = [0, 0, 0, 0, 5000, null, null].map((lag_entries, at) => ({
    id: `n${at}`,
    lag_entries,
  }));
  const quorum = {voters: members.map(it => it.id), missing: ['n5', 'n6'], tolerance: 1};
  const sample = {
    commit_p50_us: 200_000,
    store_bytes: 95,
    store_max_bytes: 100,
    disk_free_bytes: 1,
  };
  const found = findings(
    {ready: true, leader: 'n0', members, quorum},
    {
      time,
      skewMs: 900,
      peers: [],
      open_files_max: 1024,
      connections_max: 1000,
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
  assert.equal(
    checks('warn'),
    'Quorum,Lag,Raft elections,Failures,Commits,Memory,Open files,Clocks',
  );
  assert.equal(found[2].text, '5 of 7 voters respond; 1 more may fail.');
});

test('a lost majority is named without a leader, and learners do not count', () => {
  const quorum = {voters: ['a', 'b', 'c'], missing: ['b', 'c', 'e'], tolerance: -1};
  const {text, advice} = findings({node: 'a', quorum}).find(it => it.check === 'Quorum');
  assert.equal(text, '1 of 3 voters respond; the majority is lost.');
  assert.match(advice, /^Start or reconnect b, c\. .*concord cluster recover/);
});

test('mixed versions and distant clocks name their members', () => {
  const peers = [
    {id: 'n2', version: '1.5', clock_offset_ms: null},
    {id: 'n3', version: '2.0', clock_offset_ms: 300},
    {id: 'n4', version: '1.0', clock_offset_ms: -300},
  ];
  const found = findings(
    {node: 'n1', version: '2.0'},
    {
      peers,
      skewMs: 0,
      open_files_max: null,
      certificates: {},
      events: [],
      samples: [{disk_free_bytes: null}],
    },
  );
  assert.deepEqual(
    found.filter(it => it.tone === 'warn').map(it => it.text),
    [
      'Versions differ: 2.0 on n1, n3; 1.5 on n2; 1.0 on n4.',
      'The clocks of n4 and n3 differ by 600 ms.',
    ],
  );
});

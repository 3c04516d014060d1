import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { examineQuorums } from '#quorums';
import type { CheckReport, Comparison, SettingsList } from '#quorums/report';
import { main } from '../main.ts';
import { expectOneScreen, expectShortLines } from '../testing/screen-limits.ts';

const examples = join(import.meta.dirname, '..', '..', 'examples');

let directory: string;
beforeEach(() => {
  directory = testFolder('ballotproof-quorum-');
});

function file(value: unknown): string {
  const path = join(directory, 'given.json');
  writeFileSync(path, JSON.stringify(value));
  return path;
}

type Ended = Readonly<{ status: number; stdout: string; stderr: string }>;

async function quorum(...args: readonly string[]): Promise<Ended> {
  const written = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    vi.spyOn(process[stream], 'write').mockImplementation((chunk) => {
      written[stream] += String(chunk);
      return true;
    });
  }
  try {
    return { status: await main(['quorum', ...args]), ...written };
  } finally {
    vi.restoreAllMocks();
  }
}

describe('quorum check', () => {
  test.each([
    ['10/8/3/7', 0, 'SAFE: N=10 L=8 R=3 F=7'],
    ['10/6/5', 0, 'SAFE: N=10 L=6 R=5'],
    ['10/8/3/6', 1, 'UNSAFE: N=10 L=8 R=3 F=6'],
    ['{"system":"majority","nodes":5}', 0, 'SAFE: N=5 L=3 R=3 F=4 (majority'],
  ])('of %s exits with %d and prints the answer first', async (asked, status, first) => {
    const ended = await quorum('check', asked);
    expect([ended.status, ended.stdout.split('\n')[0], ended.stderr]).toEqual([
      status,
      expect.stringContaining(first),
      '',
    ]);
  });

  test('exits with a status that matches the safety analysis, for any sizes', async () => {
    const sizes = fc.integer({ min: 1, max: 6 }).chain((nodes) => {
      const size = fc.integer({ min: 1, max: nodes });
      return fc.tuple(fc.constant(nodes), size, size, size);
    });
    await fc.assert(
      fc.asyncProperty(sizes, async ([nodes, phase1, classic, fast]) => {
        const { safety } = examineQuorums({ kind: 'cardinality', nodes, phase1, classic, fast });
        const { status } = await quorum('check', [nodes, phase1, classic, fast].join('/'));
        expect(status).toBe(safety === 'safe' ? 0 : 1);
      }),
      { numRuns: 60 },
    );
  });

  test.each([
    { system: 'explicit', nodes: ['a', 'b', 'c'], phase1: [['a', 'b']], classic: [['c']], fast: [['a'], ['b', 'c']] },
    { system: 'weighted', weights: { a: 2, b: 1, c: 1 }, phase1: 1, classic: 2 },
  ])('of unsafe quorums suggests safe ones that pass the check: %j', async (system) => {
    const { status, stdout } = await quorum('check', JSON.stringify(system));
    const [, argument = ''] = /^Safe ones: '(.*)'$/m.exec(stdout) ?? [];
    expect([status, (await quorum('check', argument)).status]).toEqual([1, 0]);
  });

  test("accepts quorum sizes and Lamport's notation", async () => {
    const sizes = await quorum('check', '--nodes', '10', '--phase1', '6', '--classic', '6', '--fast', '8');
    const crashes = await quorum('check', '--nodes', '10', '--eF', '2', '--eC', '4');
    expect([sizes.status, crashes]).toEqual([0, sizes]);
  });

  test('also accepts a file through --quorums, like run does', async () => {
    const grid = join(examples, 'grid-2x3.json');
    expect(await quorum('check', '--quorums', grid)).toEqual(await quorum('check', grid));
  });

  test('with --json prints the full report, using node names', async () => {
    const { stdout } = await quorum('check', join(examples, 'weights-2-1-1.json'), '--json', '--failure', '0.1');
    const report = JSON.parse(stdout) as CheckReport;
    expect(report).toMatchObject({
      version: 1,
      safety: 'safe',
      witness: null,
      price: { circumstances: { failure: 0.1 } },
    });
    expect(report.price?.paths.fast).toMatchObject({ crashesSurvived: 0, stoppedBy: ['big'] });
  });

  test('with a delay table reports latency in milliseconds', async () => {
    const nodes = ['n1', 'n2', 'n3'];
    const ms = nodes.map((from) => nodes.map((to) => (from === to ? 0 : 5)));
    const { stdout } = await quorum('check', '3/2/2/3', '--latency', file({ nodes, ms, clients: ['n2'] }));
    expect(stdout).toMatch(/fast path +8 +2 +3 +10\.00 +10\.00/);
    expect(stdout).toMatch(/classic path +7 +4 +2 +20\.00 +20\.00/);
  });

  test('accounts for zone failures on request', async () => {
    const zones = join(examples, 'three-zones.json');
    const available = async (...args: readonly string[]): Promise<number> => {
      const { price } = JSON.parse((await quorum('check', zones, '--json', ...args)).stdout) as CheckReport;
      return price?.paths.classic?.available ?? NaN;
    };
    expect(await available('--zone-failure', '0.01')).toBeLessThan(await available());
  });

  test('of per-round quorums names the rounds that do not intersect', async () => {
    const sets = (phase1: readonly string[][], classic: readonly string[][]): object => ({
      system: 'explicit',
      nodes: ['a', 'b', 'c', 'd'],
      phase1,
      classic,
    });
    const first = sets([['a']], [['a', 'b']]);
    const safe = await quorum('check', file({ system: 'per-round', rounds: [first, sets([['b']], [['c', 'd']])] }));
    expect([safe.status, safe.stdout.split(':')[0]]).toEqual([0, 'SAFE']);
    const unsafe = await quorum('check', file({ system: 'per-round', rounds: [first, sets([['c']], [['c', 'd']])] }));
    expect(unsafe.status).toBe(1);
    expect(unsafe.stdout).toContain('Violated: phase-1 quorums of round 2 and classic quorums of round 1.');
  });

  test('draws', async () => {
    const path = join(directory, 'quorums.svg');
    expect((await quorum('check', '10/8/3/7', '--svg', path)).status).toBe(0);
    expect(readFileSync(path, 'utf8')).toMatch(/^<svg .*<\/svg>\n$/s);
  });

  test('with too few steps is undecided', async () => {
    const { status, stdout } = await quorum('check', join(examples, 'explicit.json'), '--steps', '1');
    expect([status, stdout.split(':')[0]]).toEqual([2, 'UNDECIDED']);
  });
});

test.each([
  'check 10/8/3/7',
  'check 5/4/4/3',
  'check 7/5/3/5 --zones 3,2,2 --today 7/4/4',
  `check ${join(examples, 'three-zones.json')} --zone-failure 0.001`,
  `check ${join(examples, 'explicit.json')}`,
  'compare 10/8/3/7 10/7/4/7',
  `compare 6/4/3/5 ${join(examples, 'grid-2x3.json')}`,
])('"quorum %s" fits one screen without a cut, and --details has more', async (line) => {
  const short = await quorum(...line.split(' '));
  const whole = await quorum(...line.split(' '), '--details');
  expectOneScreen(short.stdout);
  expect(short.stdout).not.toContain('…');
  expectShortLines(whole.stdout);
  expect([whole.status, whole.stdout.length > short.stdout.length]).toEqual([short.status, true]);
});

describe('elections', () => {
  test.each([
    ['check 4/2/3', 0, /^SAFE: N=4 L=2 R=3, but not for Raft/],
    ['check 4/2/3 --rounds owned', 0, /^SAFE: N=4 L=2 R=3\n/],
    ['check 4/2/3 --rounds elected', 1, /^UNSAFE: .*2L > N.*same election.*Safe ones: +N=4 L=3 R=3\n$/s],
    ['check 4/2/3 --system etcd', 1, /^UNSAFE: /],
    ['check 5/4/2 --system etcd', 254, /cannot be set in etcd: /],
    ['check 4', 0, /^SAFE: N=4 L=3 R=3 \(majority\)\n.*L=2 R=3 is also safe[^\n]*not for Raft/s],
    ['check 5/3/4 --today 3/2/3', 0, /^SAFE: .*the change is not for Raft/],
    ['compare 5/3/3 5/2/4', 0, /^With B, .*B is not for Raft/],
    ['compare 5/3/3 5/2/4 --rounds elected', 1, /B is unsafe/],
    ['list 4 --rounds elected', 0, /^2 safe settings /],
    ['list 4 --system zookeeper', 0, /^1 safe setting .*\nRecommended: N=4 L=3 R=3:/],
  ])('%s exits with %i', async (command, status, words) => {
    const ended = await quorum(...command.split(' '));
    expect([ended.status, ended.stdout + ended.stderr]).toEqual([status, expect.stringMatching(words)]);
  });

  test('are implied by a zoo.cfg, which gets no advice that ZooKeeper cannot follow', async () => {
    writeFileSync(join(directory, 'conf'), 'dynamicConfigFile=/no/such/folder/servers');
    writeFileSync(join(directory, 'servers'), [1, 2, 3, 4].map((id) => `server.${id}=zk${id}:1:2\n`).join(''));
    const { stdout } = await quorum('check', join(directory, 'conf'));
    expect(stdout).toMatch(/2L > N.*--system zookeeper --quorums /s);
    expect(stdout).not.toContain('also safe');
  });
});

test.each([
  ['3', '5'],
  ['5', '3'],
])('zones and delays cover the nodes of both settings, from %s to %s', async (today, next) => {
  const delays = file({
    zones: ['z1', 'z2'],
    ms: [
      [1, 9],
      [9, 1],
    ],
    leader: 'n5',
    clients: ['n4'],
  });
  const { stdout } = await quorum('check', next, '--today', today, '--zones', '2,3', '--latency', delays);
  expect(stdout).toContain(`the loss of ${next === '3' ? 'z1' : 'z2'} stops writes`);
  expect(stdout).toContain('UNSAFE: a rolling restart can lose writes, because n1 and n2');
});

describe('quorum check --today', () => {
  const written = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text);
    return join(directory, name);
  };
  const servers = (...hosts: readonly string[]): string =>
    `ZOO_SERVERS=${hosts.map((host, place) => `server.${place + 1}=${host}:2888:3888;2181`).join(' ')}`;

  test.each([
    ['5/4/3', '5/3/3', 0, /^SAFE: the change keeps all writes only if every key is read or written again\.\n/],
    ['5/4/2', '5/3/3', 1, /^UNSAFE: a rolling restart can lose writes, .*\n1\. [^\n]*5\/4\/3/s],
    [
      '5/3/3/4',
      '5/3/3/5',
      2,
      /^UNDECIDED: [^\n]* only if a leader picks the value with the most votes.*\nOtherwise .*\nState the rule as "picks"/s,
    ],
    ['10/8/3/7', '10/6/5/8', 1, /^UNSAFE: [^\n]* only if a leader picks the value with the most votes/],
    ['5/2/4/5', '5/2/4', 0, /^SAFE: [^\n]*key[^\n]*not for Raft/],
    ['5/2/3', '5/3/3', 1, /^UNSAFE: N=5 L=2 R=3/],
    [servers('a', 'b', 'c'), servers('0.0.0.0', 'b', 'c'), 0, /^SAFE: /],
    [servers('a', 'b', 'd'), servers('a', 'b', 'c'), 2, /^UNDECIDED: server.3 now names another host, .*from c to d/s],
    [
      servers('a', 'b', 'c', 'c'),
      servers('a', 'b', 'c'),
      2,
      /^UNDECIDED: server.4 and server.3 cannot both run at c:2888/,
    ],
    [servers('a', 'b', 'd', 'e', 'f'), servers('a', 'b', 'c'), 1, /^UNSAFE: .*Also, server.3 now names/s],
  ])('%s from %s exits with %i', async (next, today, status, words) => {
    const ended = await quorum('check', next, '--today', today);
    expect([ended.status, ended.stdout]).toEqual([status, expect.stringMatching(words)]);
  });

  test('prints no reconfig that ZooKeeper would refuse', async () => {
    const today = written(
      'live.cfg',
      `reconfigEnabled=true\n${[1, 2, 3].map((id) => `server.${id}=h${id}:2888:3888;2181\n`).join('')}`,
    );
    const same = await quorum('check', today, '--today', today);
    expect([same.status, same.stdout]).toEqual([0, expect.not.stringContaining('zkCli.sh')]);
    expect((await quorum('check', '3/3/2', '--today', today)).status).toBe(254);
  });

  test('follows the rule that a definition states', async () => {
    const checked = (picks: string): ReturnType<typeof quorum> => {
      const keys = `process: run {quorums}\nquorums: 3/2/2/3\nquorumModel: { picks: ${picks}, catchesUp: true }\n`;
      const system = written(`${picks}.yaml`, `${keys}register: { read: 'GET /{key}', write: 'PUT /{key} {value}' }`);
      return quorum('check', '5/3/3/4', '--today', '5/3/3/5', '--system', system);
    };
    expect([await checked('most-votes'), await checked('threshold')]).toMatchObject([
      { status: 0, stdout: expect.stringMatching(/^SAFE: the change keeps all writes\./) },
      { status: 1, stdout: expect.stringMatching(/^UNSAFE: .*its threshold.*No rolling restart .*Stop the writes/s) },
    ]);
  });

  test('takes a zoo.cfg without servers for one server, and adds the change to the JSON', async () => {
    const today = written('standalone.cfg', 'dataDir=data\nclientPort=2181\n');
    const { status, stdout, stderr } = await quorum('check', servers('a', 'b', 'c'), '--today', today, '--json');
    expect([status, stderr]).toEqual([1, expect.stringContaining('one standalone server')]);
    expect(JSON.parse(stdout)).toMatchObject({
      safety: 'safe',
      rollingChange: { safety: 'unsafe' },
      change: { objection: { verdict: 'invalid' }, disjoint: { today: [['n1']], candidate: [['n2', 'n3']] } },
    });
  });
});

describe('quorum check --today with zones', () => {
  const shrinking = ['--today', '5', '--system', 'etcd', '--zones', 'a=n1,n2;b=n3,n4;c=n5'];

  test('refuses a change that loses a zone, gives no steps, and names members that keep it', async () => {
    const { status, stdout } = await quorum('check', '3', ...shrinking);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/^DO NOT: the loss of .*\(a\) stops writes/)]);
    expect(stdout).toContain('remove n2 and n4 instead');
    expect(stdout).not.toContain('Remove n5');
    expectOneScreen(stdout);
    const advised = await quorum('check', /'(\{.*\})'/.exec(stdout)?.[1] ?? '', ...shrinking);
    expect([advised.status, advised.stdout]).toEqual([0, expect.stringContaining('the loss of a stops writes')]);
  });

  test('has the steps in --details, and the objection in --json', async () => {
    expect((await quorum('check', '3', ...shrinking, '--details')).stdout).toMatch(/^DO NOT: .*Remove n5/s);
    const { status, stdout } = await quorum('check', '3', ...shrinking, '--json');
    expect([status, JSON.parse(stdout)]).toMatchObject([1, { change: { objection: { isOfZones: true } } }]);
  });
});

describe('quorum list', () => {
  test('begins with the recommended setting', async () => {
    const { status, stdout } = await quorum('list', '10');
    expect([status, stdout]).toEqual([0, expect.stringContaining('Recommended: N=10 L=7 R=4 F=7')]);
    const list = JSON.parse((await quorum('list', '10', '--json', '--all')).stdout) as SettingsList;
    expect([list.version, list.settings.length, list.settings[0]?.text]).toEqual([1, 205, 'N=10 L=7 R=4 F=7']);
  });
});

describe('quorum compare', () => {
  test('shows two systems side by side, and exits with 1 if one is unsafe', async () => {
    const safe = await quorum('compare', '6/4/3/5', join(examples, 'grid-2x3.json'));
    expect([safe.status, safe.stdout]).toEqual([0, expect.stringContaining('A trade-off.')]);
    const unsafe = await quorum('compare', '10/8/3/6', '10/8/3/7', '--json');
    const { sentence } = JSON.parse(unsafe.stdout) as Comparison;
    expect([unsafe.status, sentence]).toEqual([1, expect.stringContaining('A is unsafe')]);
  });
});

describe('a usage error exits with 254 and prints only one line:', () => {
  test.each([
    [['check']],
    [['check', '10/8']],
    [['check', '5/3/3/6']],
    [['check', '5/3/3/4', '--fast', '4']],
    [['check', '--nodes', '5', '--phase1', '3']],
    [['check', '--nodes', '5', '--eF', '1']],
    [['check', '--nodes', '5', '--eF', '1', '--eC', '5']],
    [['check', '--nodes', '5', '--eF', '1', '--eC', '2', '--fast', '4']],
    [['check', 'no-such-file.json']],
    [['check', '']],
    [['check', '5/3/3/4', '--quorums', 'examples/grid-2x3.json']],
    [['check', '5/3/3/4', '--failure', '2']],
    [['check', '5/3/3/4', '--zone-failure', '0.1']],
    [['check', '5/3/3/4', '--latency', 'no-such-file.json']],
    [['check', '5/3/3/4', '--steps', '0']],
    [['check', '5/3/3/4', '--svg', '/no/such/directory/quorums.svg']],
    [['check', '{"system":"explicit","nodes":["a"],"phase1":[["b"]],"classic":[["a"]]}']],
    [['check', '{"system":"weighted","weights":[1,1],"phase1":3,"classic":1}']],
    [['check', '{"system":"per-round","rounds":[]}']],
    [['check', '{"system":"per-round","rounds":[{"system":"majority","nodes":3},{"system":"majority","nodes":5}]}']],
    [['list']],
    [['list', 'ten']],
    [['list', '32']],
    [['list', '5', '--prefer', 'speed']],
    [['list', '5', '--classic-only', '--prefer', 'fast-latency']],
    [['compare', '5/3/3/4']],
    [['compare', '5/3/3/4', '{"system":"per-round","rounds":[{"system":"majority","nodes":3}]}']],
  ])('%j', async (args) => {
    const { status, stdout, stderr } = await quorum(...args);
    expect({ status, stdout, lines: stderr.split('\n').length - 1 }).toEqual({ status: 254, stdout: '', lines: 1 });
  });
});

test.each([
  [['5', '--today', '3', '--system', 'etcd'], /^ +added=\$\(etcdctl member add n4 .* &&$/m],
  [
    [join(examples, 'zookeeper/reconfig-5.cfg'), '--today', join(examples, 'zookeeper/reconfig-3.cfg')],
    /^ +zk_ask 'reconfig -add server\.4=[^ ]*,server\.5=.* &&$/m,
  ],
])('"quorum check %j" prints the procedure, and wraps no command', async (words, command) => {
  const { status, stdout } = await quorum('check', ...words, '--details');
  expect([status, stdout.split('\n')[0]]).toEqual([0, 'SAFE: the change keeps all writes, in these steps.']);
  expect(stdout).toMatch(command);
  expect(stdout).not.toContain('rolling restart');
});

import { expect, test } from 'vitest';
import { type Explanation, type Op, pairOps } from '#checker';
import { fingerprintOf, type RunFacts } from '#harness/judge';
import { combinedVerdict, findings } from '#harness/judge/testing';
import { entriesFor } from '#harness/search/testing';
import type { Fault } from '#interfaces';
import { describeFault } from '#nemesis';
import { preparePaxosRun } from '../../../cluster-node/system/plan/prepare-paxos-run.ts';
import { factsOfAGoodRun, goodWindow } from '../../judge/testing/facts-of-a-good-run.ts';
import { timedHistory } from '../../judge/testing/timed-history.ts';
import type { LogRow } from '../page/page-logs.ts';
import { type Cause, causeOf } from './cause.ts';
import { violationMoment } from './moment.ts';

type Story = Readonly<{
  /** Each lasts one second, from this one. */
  faults?: readonly (readonly [second: number, Fault])[];
  answers?: readonly (readonly [second: number, node: string, error?: string | undefined, f?: string])[];
  log?: readonly (readonly [second: number, text: string])[];
  /** When the schedule noticed a stop, and healed its faults. */
  stopSecond?: number;
}> &
  Partial<RunFacts>;

function causeIn({ faults = [], answers = [], log = [], stopSecond, ...changes }: Story): Cause {
  const nemesis = faults.flatMap(([second, fault], window) =>
    (['inject', 'probe', 'healing'] as const).map((phase) => ({
      process: 'nemesis' as const,
      type: 'info' as const,
      f: fault.kind,
      value: { phase, window, fault, effective: true, evidence: '' },
      timeNs: (second + Number(phase === 'healing')) * 1e9,
    })),
  );
  const writes = answers.map(([second, node, error, f = 'write']) => ({
    process: 0,
    f,
    value: 1,
    node,
    timeNs: second * 1e9,
    ...(error === undefined ? { type: 'ok' as const } : { type: 'fail' as const, error }),
  }));
  const stops = (stopSecond === undefined ? [] : [stopSecond]).map((second) => ({
    process: 'nemesis' as const,
    type: 'info' as const,
    f: 'progress',
    value: { phase: 'stop', quorum: ['n1'], faults: [], forMs: 20_000 },
    timeNs: second * 1e9,
  }));
  const ops = [...nemesis, ...writes, ...stops]
    .toSorted((one, other) => one.timeNs - other.timeNs)
    .map((op, index): Op => ({ ...op, index }));
  const windows = faults.map(([second, fault], place) => {
    const { text, targets } = describeFault(fault);
    return goodWindow({
      number: place + 1,
      kind: fault.kind,
      text,
      targets,
      startMs: second * 1000,
      endMs: second * 1000 + 1000,
    });
  });
  const facts = factsOfAGoodRun({ windows, faultKinds: [], isExitViolation: true, ...changes });
  const found = findings(facts);
  const rows = log.map(([second, text], line): LogRow => [second * 1000, 0, line + 1, text]);
  const logs = { nodes: ['n1'], rows, events: [], openAtMs: null, notes: [] };
  const plan = preparePaxosRun('register', { seed: '7', nodes: '3' });
  return causeOf({ verdict: combinedVerdict(found), findings: found, facts, plan }, { ops, logs, needed: null });
}

const power: Fault = { kind: 'power', nodes: ['n1'] };
const kill: Fault = { kind: 'kill', nodes: ['n1'] };
const cut: Fault = { kind: 'partition', variant: 'isolate', grudge: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } };
const exitAt = (second: number, logTail: string): RunFacts['unexpectedExits'] => [
  { node: 'n1', atNs: second * 1e9, exit: { code: 2 }, status: 'exited with status 2', logTail },
];

test('a node that is not ready after its restart is the cause of an unknown run, and the rest follows from it', () => {
  const cause = causeIn({
    faults: [
      [1, kill],
      [3, power],
      [6, kill],
    ],
    answers: [
      [2.5, 'n1'],
      [5, 'n1', 'refused'],
    ],
    log: [[4.1, '2027-01-01T00:00:04Z opening the store']],
    unreadyNode: 'n1',
    notHealed: ['n1 was not ready within 60000 ms'],
    final: { wanted: 9, ok: 6, waitedMs: 1 },
  });
  expect(cause.sentence).toBe('n1 runs, but has served nobody since its restart.');
  expect(cause.errors).toEqual(['n1 logged last at 4.10 s, in line 1: opening the store']);
  expect(cause.consequences.map(({ row }) => row)).toEqual(['final reads missing']);
});

test('a node that has served a client since its last fault is not said to have failed its start', () => {
  const story = { faults: [[1, power]], answers: [[2.5, 'n1']], notHealed: ['n1 is not ready'] } as const;
  expect(causeIn({ ...story, unreadyNode: 'n1' }).sentence).toMatch(/^not everything was healed/);
  expect(causeIn({ ...story, unexpectedExits: exitAt(2.6, 'panic: x') }).sentence).toBe(
    'n1 ended by itself (exited with status 2): panic: x',
  );
});

test('a crash at a start is told as that, and quotes the message of a log in JSON', () => {
  const line = JSON.stringify({ level: 'panic', ts: 1, msg: 'bad snapshot', error: 'short file' });
  expect(causeIn({ faults: [[1, power]], unexpectedExits: exitAt(2.2, line) }).sentence).toBe(
    'n1 ended by itself (exited with status 2) within 1 s after a restart: bad snapshot: short file',
  );
});

test('a cluster that takes no write is placed at its last one, with the error that tells most', () => {
  const usual = 'PUT /kv was answered with 503: not the leader';
  const { sentence, violations } = causeIn({
    faults: [
      [1, kill],
      [5, cut],
      [9, kill],
    ],
    answers: [
      [5.2, 'n2'],
      [5.4, 'n2', usual],
      [20, 'n2', usual],
      [21, 'n1', 'PUT /kv was answered with 500: read-only'],
      [22, 'n2', usual],
      [23, 'n2', usual],
    ],
    outages: {
      withoutWrites: { forMs: 20_000, attempts: 30, nodes: ['n1'], lastError: usual },
      silentNodes: [],
      isSimulated: true,
    },
  });
  expect(sentence).toBe(
    'Liveness violation: the cluster took no write for 20 s after all faults had ended: 500: read-only',
  );
  expect(violations.map(({ kind }) => kind)).toEqual(['stuck: read-only']);
});

test('the workload says which operations are reads, whatever their names are', () => {
  const withoutWrites = { forMs: 20_000, attempts: 30, nodes: ['n1'], lastError: '' };
  const { sentence } = causeIn({
    answers: [
      [1, 'n1', undefined, 'set-budget'],
      [5, 'n1', 'the ledger is locked', 'set-budget'],
      [6, 'n1', undefined, 'lookup'],
    ],
    outages: { withoutWrites, silentNodes: [], reads: ['lookup'], isSimulated: true },
  });
  expect(sentence).toMatch(/took no write.*: the ledger is locked$/);
});

test('a stuck cluster shows the lines that repeat, and a wait for a lock is no place', () => {
  const { stuck, violations } = causeIn({
    answers: [[1, 'n1']],
    log: [[2, 'lost the lead'], ...[3, 4, 5, 6, 7].map((second) => [second, `snapshot ${second} is too old`] as const)],
    threads: [{ node: 'n1', program: 'kv', count: 2, call: 'futex', lock: 'waits', frames: [{ name: 'put' }] }],
    outages: {
      withoutWrites: { forMs: 20_000, attempts: 30, nodes: ['n1'], lastError: '' },
      silentNodes: [],
      isSimulated: true,
    },
  });
  expect(stuck).toEqual([
    'n1: 2 threads of kv are waiting for a lock, in put',
    'n1 has logged 5 or more lines like this: snapshot 7 is too old',
  ]);
  expect(violations).toMatchObject([{ kind: 'stuck', place: null }]);
});

test.each([
  ['127.0.0.1 - - "GET /ready HTTP/1.1" 503 -', 0],
  ['[notice] 127.0.0.1:5984 undefined GET /_up 404 ok 1', 0],
  ['level=info method=POST path=/v3/status status=200', 0],
  ['POST /raft/vote to 10.0.0.200:7000 failed', 1],
])('a stuck cluster quotes no access log, which our own requests fill: %s', (line, count) => {
  const withoutWrites = { forMs: 20_000, attempts: 30, nodes: ['n1'], lastError: '' };
  const log = [3, 4, 5, 6, 7].map((second) => [second, line] as const);
  const outages = { withoutWrites, silentNodes: [], isSimulated: true };
  expect(causeIn({ answers: [[1, 'n1']], log, outages }).stuck).toHaveLength(count);
});

test('the trouble of one node begins after its own last success, while others go on', () => {
  const outage = { forMs: 20_000, attempts: 30, nodes: ['n2'], lastError: '' };
  const lostKinds = [{ ...outage, name: 'write through n2', f: 'write', node: 'n2', doubt: null }];
  const cause = causeIn({
    faults: [[2, { kind: 'kill', nodes: ['n2'] }]],
    answers: [
      [1, 'n2'],
      [4, 'n2', 'damaged'],
      [25, 'n1'],
      [26, 'n2', 'damaged'],
    ],
    outages: { lostKinds, withoutWrites: null, silentNodes: [], isSimulated: true },
  });
  expect(JSON.stringify(cause)).toContain('It began between 1.00 s and 4.00 s');
});

test('the lines of a log count only until the end of a stop', () => {
  const stop = { forMs: 20_000, attempts: 2, nodes: ['n1'], lastError: '', faults: [], doubt: null };
  const lines = (text: string, seconds: readonly number[]) => seconds.map((second) => [second, text] as const);
  const { stuck } = causeIn({
    answers: [
      [1, 'n1'],
      [5, 'n1', 'refused'],
    ],
    stopSecond: 25,
    log: [...lines('no witness', [6, 7, 8, 9, 10, 26, 27]), ...lines('loaded a page', [25, 25, 25, 26, 26, 26])],
    outages: { stop, withoutWrites: null, silentNodes: [], isSimulated: true },
  });
  expect(stuck).toEqual(['n1 has logged this 5 times or more: no witness']);
});

test('a quorum that takes no write is quoted with its own error, not with that of a node that is cut off', () => {
  const stop = { forMs: 20_000, attempts: 2, nodes: ['n2', 'n3'], lastError: '', faults: [], doubt: null };
  const { sentence } = causeIn({
    answers: [
      [1, 'n2'],
      [5, 'n3', 'waiting for the primary'],
      [20, 'n2', 'waiting for the primary'],
      [21, 'n1', 'too few replicas'],
      [22, 'n1', 'too few replicas'],
      [23, 'n1', 'too few replicas'],
    ],
    outages: { stop, withoutWrites: null, silentNodes: [], isSimulated: true },
  });
  expect(sentence).toMatch(/^Liveness violation: n2, n3 took no write for 20 s.*: waiting for the primary$/);
});

test('a violation blames no fault, and lists those of its time and the rare errors in the logs', () => {
  const verdict = { kind: 'invalid', evidence: ['x'], anomaly: 'Replicas differ: x.', spanMs: [4000, 8000] } as const;
  const cause = causeIn({
    faults: [
      [1, kill],
      [4, power],
      [6, cut],
    ],
    log: [
      [0.5, 'ERROR old trouble'],
      [5, 'ERROR connection refused'],
      [5.5, 'ERROR checksum of entry 7 is wrong'],
    ],
    verdicts: [{ checker: 'replica hashes', verdict }],
    final: null,
  });
  expect(cause.sentence).toBe('Replicas differ: x.');
  expect(cause.faults.join('\n')).toMatch(
    /One run does not show which of these faults matter:\nwindow 2 .*\nwindow 3 [^\n]*$/,
  );
  expect(cause.errors).toEqual(['n1 logged at 5.50 s, in line 3: ERROR checksum of entry 7 is wrong']);
  expect(cause.consequences).toEqual([]);
});

test('the earliest violation comes first, and the others are listed after it', () => {
  const stale = {
    kind: 'invalid',
    code: 'Stale read',
    evidence: ['x'],
    anomaly: 'Stale read: x.',
    spanMs: [1000, 8000],
  } as const;
  const anomaly = 'Two leaders: both n2 (at 2.0 s) and n1 (in line 1 of its log) led the term 3.';
  const seen = [
    { node: 'n2', term: 3, source: '', atMs: 2000 },
    { node: 'n1', term: 3, source: '', line: 1 },
  ];
  const leaders = { leaders: seen, kind: 'invalid', code: 'Two leaders', evidence: ['y'], anomaly } as const;
  const { sentence, violations } = causeIn({
    log: [[3, 'leads term 3']],
    unexpectedExits: exitAt(9, 'panic: gap'),
    verdicts: [
      { checker: 'linearizability', verdict: stale },
      { checker: 'terms', verdict: leaders },
    ],
  });
  expect(sentence).toBe(anomaly);
  expect(violations.map(({ family, check, atMs }) => [family, check, atMs])).toEqual([
    ['leaders', 'terms', 3000],
    ['data', 'linearizability', 8000],
    ['report', 'n1 ended by itself (status); last log line', 9000],
  ]);
});

test('crashes are told apart by the words of their error, not by its numbers', () => {
  const kindOf = (logTail: string) => causeIn({ unexpectedExits: exitAt(2, logTail) }).violations[0]?.kind;
  expect(kindOf('12:00:01 panic: tocommit(7) at 0xc0ffee')).toBe(kindOf('12:00:09 panic: tocommit(81) at 0x1f'));
  expect(kindOf('{"level":"panic","msg":"no snapshot"}')).not.toBe(kindOf('{"level":"panic","msg":"short log"}'));
});

test('the message of a server keeps its end, where its reason is', () => {
  const message = `error: ${'start node: '.repeat(90)}closed segment 7 is past the last snapshot`;
  expect(causeIn({ unexpectedExits: exitAt(2, message) }).sentence).toMatch(
    /: error: start .* … .* is past the last snapshot$/,
  );
});

test('a wrong record comes before anything that a node has done', () => {
  const cause = causeIn({
    contradictions: ['a line is missing'],
    isExitViolation: false,
    unexpectedExits: exitAt(1, ''),
  });
  expect(cause.sentence).toMatch(/^the record of this run is wrong/);
});

test('a violation without a time hides no crash, and each crash is listed with its stack', () => {
  const crashIn = (name: string, second: number): RunFacts['unexpectedExits'] =>
    exitAt(second, '').map((exit) => ({
      ...exit,
      crash: {
        signal: 'SIGSEGV',
        message: '',
        frames: [{ name, file: 'a.c', line: second }, { name: 'serve' }, { name: 'main' }],
      },
    }));
  const { sentence, violations, crashes } = causeIn({
    verdicts: [{ checker: 'orders', verdict: { kind: 'invalid', evidence: ['7 was not shipped'] } }],
    unexpectedExits: [...crashIn('load', 2), ...crashIn('save', 3), ...crashIn('load', 4)],
  });
  expect(sentence).toBe('n1 ended by itself (SIGSEGV in load (a.c:2) < serve)');
  expect(violations.map(({ kind }) => kind)).toEqual([
    'crash SIGSEGV in load < serve',
    'crash SIGSEGV in save < serve',
    'orders',
  ]);
  expect(crashes).toEqual([
    'n1 at 2.00 s (and 1 more on n1): SIGSEGV, in load (a.c:2) < serve < main',
    'n1 at 3.00 s: SIGSEGV, in save (a.c:3) < serve < main',
  ]);
});

test('an element that never came out may have been lost by any later fault', () => {
  const operations = [{ f: 'enqueue', type: 'ok', invokeNs: 0.5e9, completeNs: 0.6e9, error: null }];
  const explanations = [{ kind: 'plain', operations }] as unknown as readonly Explanation[];
  const anomaly = 'Lost write: 23 never came out (2 are lost).';
  const verdict = { kind: 'invalid', code: 'Lost write', evidence: ['x'], anomaly, explanations } as const;
  const story = { faults: [[1, power]], answers: [[9, 'n1']], verdicts: [{ checker: 'queue', verdict }] } as const;
  expect(causeIn(story).faults.join()).toMatch(/^It happened between 0.50 s and 9.00 s.*window 1 /);
});

test('a set has lost elements since the first of them, whichever one the witness shows', () => {
  const calls = [1, 3, 11].map((at) => ({ f: 'add', value: at, at }));
  const ops = timedHistory([...calls, { f: 'read', output: [1], at: 12, final: true }], [[5, 8]]);
  const explanations = [{ kind: 'plain', operations: pairOps(ops).slice(-2) }] as unknown as readonly Explanation[];
  const verdict = { kind: 'invalid', code: 'Lost write', evidence: ['x'], explanations } as const;
  const moment = violationMoment({ verdicts: [{ checker: 'set', verdict }], alarms: [] }, ops, null);
  expect(moment).toMatchObject({ fromMs: 3000, toMs: 12_000 });
});

const kindsIn = (story: Story): readonly string[] => causeIn(story).violations.map(({ kind }) => kind);

test('each message of a custom check is a violation, whatever its keys and values are', () => {
  const evidence = ['order 7 of "ann" was lost', 'order 9 of "bob" was lost: [null,true]', 'order 8 was paid twice'];
  const verdict = { kind: 'invalid', model: 'function', evidence } as const;
  expect(causeIn({ verdicts: [{ checker: 'orders', verdict }] }).violations).toMatchObject([
    { kind: 'orders: order of was lost', check: 'orders', isCustom: true },
    { kind: 'orders: order was paid twice', sentence: 'orders: order 8 was paid twice' },
  ]);
});

test('alarms differ although they begin with the same long name of a logger', () => {
  const logger = 'ERROR [sync:follower] org.example.store.server.quorum.log.disk.segment.Writer -';
  const alarms = ['bad checksum', 'a gap in the log'].map((text) => ({ node: 'n1', message: `${logger} ${text}` }));
  expect(kindsIn({ alarms })).toHaveLength(2);
});

test.each<[string, (message: string) => Story]>([
  ['alarm', (message) => ({ alarms: [{ node: 'n1', message }] })],
  ['crash', (message) => ({ unexpectedExits: exitAt(1, message) })],
])('a hexadecimal number gives no %s another kind, and its earlier fingerprint still matches', (sort, storyOf) => {
  const withEpoch = (epoch: string): Story => storyOf(`FATAL the epoch, ${epoch}, is older than the log`);
  const kinds = new Set(['9', 'a', 'e', '1f'].flatMap((epoch) => kindsIn(withEpoch(epoch))));
  expect([...kinds]).toEqual([`${sort} FATAL the epoch is older than the log`]);
  const fingerprint = fingerprintOf({ kind: `${sort} FATAL the epoch e is older than the log` }, 'kv');
  const entries = causeIn(withEpoch('e')).violations.flatMap((one) => entriesFor(one, 'kv', [fingerprint]));
  expect(entries).toEqual([{ fingerprint, sorts: null }]);
});

test.each([
  'error: a peer is gone',
  'state: dead',
  'cannot read a, b.txt',
  'plan b failed',
  'assertion failed: b, c',
  'error: e.g. no disk',
])('the letters in "%s" are words', (message) => {
  const [violation] = causeIn({ alarms: [{ node: 'n1', message }] }).violations;
  expect(violation?.kind).toBe(`alarm ${message.match(/\w+/g)?.join(' ')}`);
});

test('neither a logged alarm nor a wrong answer hides a cluster that hangs', () => {
  const failingWith = (lastError: string): Story => ({
    outages: {
      withoutWrites: { forMs: 20_000, attempts: 30, nodes: ['n1'], lastError },
      silentNodes: [],
      isSimulated: true,
    },
  });
  const verdicts = [{ checker: 'bank', verdict: { kind: 'invalid', evidence: ['money is lost'] } }] as const;
  expect([
    kindsIn({ ...failingWith('timeout'), alarms: [{ node: 'n1', message: 'slow disk' }] }),
    kindsIn({ ...failingWith('timeout'), verdicts }),
    kindsIn({ ...failingWith('too little money'), verdicts }),
  ]).toEqual([['alarm slow disk', 'stuck'], ['bank', 'stuck'], ['bank']]);
});

test('a kill after an operation may be the trigger of its lost work', () => {
  const [operation] = pairOps([
    { index: 0, process: 0, type: 'invoke', f: 'submit', value: 1, timeNs: 1e9 },
    { index: 1, process: 0, type: 'ok', f: 'submit', value: 1, timeNs: 2e9 },
  ]);
  const verdict = {
    kind: 'invalid',
    evidence: ['job 1 is lost'],
    namedOperations: operation ? [operation] : [],
  } as const;
  const { violations } = causeIn({
    faults: [[5, { kind: 'kill', nodes: ['n1'] }]],
    verdicts: [{ checker: 'eventually', verdict }],
  });
  expect(violations).toMatchObject([{ atMs: 2000, after: ['restart'] }]);
});

test('a failed assertion is a report of the node', () => {
  const checker = 'assertion [the term never falls]';
  const verdict = { kind: 'invalid', evidence: ['n1 broke an assertion.'], code: 'Failed assertion' } as const;
  expect(causeIn({ verdicts: [{ checker, verdict }] }).violations).toMatchObject([
    { kind: checker, family: 'report', place: checker },
  ]);
});

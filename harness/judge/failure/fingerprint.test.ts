import { expect, test } from 'vitest';
import { failedCheck } from '#harness/report/testing';
import { preparePaxosRun } from '../../../cluster-node/system/plan/prepare-paxos-run.ts';
import type { RunFacts } from '../run-facts.ts';
import { factsOfAGoodRun } from '../testing/facts-of-a-good-run.ts';
import { findings } from '../verdict-table.ts';
import { fingerprintsOf } from './fingerprint.ts';
import { type JudgedViolations, splitJudgement } from './split-judgement.ts';

function rejectedBy(...checkers: readonly string[]): Partial<RunFacts> {
  const verdict = {
    kind: 'invalid',
    evidence: ['Key "r0": read 4 contradicts write 7'],
    anomaly: 'Stale read on n1: r0 was 4',
  } as const;
  return { verdicts: checkers.map((checker) => ({ checker, verdict })) };
}

const alarms = [{ node: 'n2', message: 'two values in instance 7: "a" and "b"' }];
const unexpectedExits = [{ node: 'n3', status: 'exit code 1', exit: { code: 1 }, logTail: 'panic: oh' }];

// Nights and suites store these values.
test.each<[string, Partial<RunFacts>, string | null, string]>([
  ['linearizability', rejectedBy('linearizability'), null, 'c54b1ee58b6a'],
  ['linearizability of etcd', rejectedBy('linearizability'), 'etcd', '37b49d1707af'],
  ['transactions', rejectedBy('transactions'), 'postgres', '73d16b241f1e'],
  ['a set', rejectedBy('set'), 'redis', '4e3016ea8c99'],
  ['several workloads', rejectedBy('workloads'), null, '3176a4e2311b'],
  ['two checkers and an alarm', { ...rejectedBy('agreement', 'acceptor rules'), alarms }, null, '3b85e8d71050'],
  ['an alarm', { alarms }, null, '27f0adb272ef'],
  ['a crash', { unexpectedExits, isExitViolation: true }, 'etcd', '2ccc12a75bf7'],
  ['a stall', { final: { wanted: 3, ok: 0, waitedMs: 31_000 } }, null, '8e308d785842'],
  [
    'a stall that is found as silent nodes',
    {
      final: { wanted: 3, ok: 0, waitedMs: 31_000 },
      outages: {
        withoutWrites: null,
        silentNodes: [{ forMs: 30_000, attempts: 9, nodes: ['n1'], lastError: '' }],
        isSimulated: true,
      },
    },
    null,
    '8e308d785842',
  ],
])('the fingerprint of %s keeps its value', (_, changes, system, fingerprint) => {
  const facts = factsOfAGoodRun(changes);
  const check = failedCheck({ findings: findings(facts), facts });
  expect(fingerprintsOf({ kind: 'any', check }, system)).toContain(fingerprint);
});

const withHex = 'FATAL the epoch, e, is older than the log';
const endedWith = (logTail: string): Partial<RunFacts> => ({
  isExitViolation: true,
  unexpectedExits: [{ node: 'n2', exit: { code: 1 }, status: 'exited with status 1', logTail }],
});
const equal = preparePaxosRun('register', { seed: '7', nodes: '3' });
const roles = [
  { name: 'api', nodes: ['n1'], servesClients: true },
  { name: 'db', nodes: ['n2', 'n3'], servesClients: false },
];

// The commits a776112a and 6f1473c9 and the release 0.4.0 have given these values, the newest first.
test.each<[string, Partial<RunFacts>, boolean, readonly string[]]>([
  ['a crash with a hexadecimal number', endedWith(withHex), false, ['4a57922adeba', 'fdb96caf52b5']],
  ['such an alarm', { alarms: [{ node: 'n2', message: withHex }] }, false, ['4f1b8d955d2d', '8707661776e0']],
  ['a crash in a role', endedWith('FATAL no disk'), true, ['55da9c3b5deb', '4ea4f283afc3']],
  ['a crash with both', endedWith(withHex), true, ['f4eb81d29571', '329bab752c21', 'fdb96caf52b5']],
])('%s keeps its own fingerprint, and all that it ever had', (_, changes, hasRoles, printed) => {
  const facts = factsOfAGoodRun(changes);
  const plan = hasRoles ? { ...equal, roles } : equal;
  const parts = splitJudgement({ verdict: 'invalid', findings: findings(facts), facts, plan });
  const names = parts.flatMap((part) => fingerprintsOf({ ...part, check: '' }, 'kv'));
  expect(names[0]).toBe(printed[0]);
  expect(names).toEqual(expect.arrayContaining([...printed]));
});

test('the fingerprint of a crash on real nodes also names it in the simulator, which reads its stack', () => {
  const plan = { nodes: ['n1'], roles: [] } as unknown as JudgedViolations['plan'];
  const message = "kv: kv.c:47: recover: Assertion `size > 0' failed.";
  const exit = { node: 'n1', status: 'SIGABRT', exit: { signal: 'SIGABRT' }, logTail: message };
  const partOf = (changes: object) => {
    const facts = factsOfAGoodRun({ isExitViolation: true, ...changes });
    return splitJudgement({ verdict: 'invalid', findings: findings(facts), facts, plan })[0];
  };
  const real = partOf({ unexpectedExits: [exit] });
  const crash = { signal: 'SIGABRT', message, frames: [{ name: 'recover' }, { name: 'load' }] };
  const simulated = partOf({ unexpectedExits: [{ ...exit, crash }], simulation: {} });
  expect(simulated?.kind).not.toBe(real?.kind);
  expect(simulated?.aliases).toContain(real?.kind);
});

test.each([
  ['FATAL no disk', 'save replay', 3, 1],
  ['FATAL no disk', 'load replay', 3, 2],
  ['FATAL bad record', 'save replay', 3, 2],
  ['FATAL no disk', 'save replay', 1, 2],
])('a node that is started again at 2 ns ends with "%s" in %s at %d ns', (message, stack, atNs, count) => {
  const endedIn = (names: string, logTail: string) => ({
    node: 'n1',
    exit: { code: 1 },
    status: 'exited with status 1',
    logTail,
    crash: { signal: null, message: logTail, frames: names.split(' ').map((name) => ({ name })) },
  });
  const exits = [
    { ...endedIn('save put', 'FATAL no disk'), restartedAtNs: 2 },
    { ...endedIn(stack, message), atNs },
  ];
  const facts = factsOfAGoodRun({ isExitViolation: true, unexpectedExits: exits });
  expect(splitJudgement({ verdict: 'invalid', findings: findings(facts), facts, plan: equal })).toHaveLength(count);
});

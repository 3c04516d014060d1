import { expect, test } from 'vitest';
import { parseFaultSpecs, partsOf } from '#nemesis';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import { outageRow, rowOf } from '../rules.ts';
import { goodWindow } from '../testing/facts-of-a-good-run.ts';
import { hinderedIn, noEvidence, together } from './evidence.ts';
import { evidenceOfRun } from './evidence-of-run.ts';
import { failingCheck, isTurnSubject, onRealNodesSubject, subjectOfEntry, subjectsOfFault } from './subjects.ts';
import { type MadeRun, madeRun } from './testing/made-run.ts';
import { verdictOf } from './verdict-of.ts';

const of = (made: MadeRun) => evidenceOfRun(madeRun({ struck: ['kill@db'], proved: ['check:terms'], ...made }));
const stuck = { verdict: 'unknown', sentence: 'it answers 500', isComplaint: true } as const;
const alarm = violationOfKind('alarm', 'report');

test('a run that passes shows its checks, and each fault on each node that it has hit', () => {
  expect(Object.keys(of({}).shown)).toEqual(
    expect.arrayContaining(['check:terms', 'fault:kill', 'fault:kill@db', 'fault:any']),
  );
  expect(of({}).shown).not.toHaveProperty(['fault:kill@api']);
});

test.each([
  ['docker', true],
  ['sim', false],
])('a run on %s shows that real nodes survive its faults: %s', (environment, isShown) => {
  const run = madeRun({ struck: ['kill@db'] });
  const judgement = { ...run.judgement, plan: { ...run.judgement.plan, environment } };
  expect(onRealNodesSubject('kill') in evidenceOfRun({ ...run, judgement }).shown).toBe(isShown);
});

test.each<MadeRun>([{ struck: [] }, { struck: [], idle: ['kill'] }, { struck: [], muted: ['kill'] }])(
  'a run without a fault that took effect shows none: %j',
  (made) => {
    expect(Object.keys(of(made).shown).filter((subject) => /^(fault|effect):/.test(subject))).toEqual([]);
  },
);

test.each<[string, MadeRun]>([
  ['wrong data', { violations: [violationOfKind('lost')] }],
  ['wrong data beside an alarm', { violations: [alarm, violationOfKind('lost')] }],
  ['a crash', { violations: [alarm], facts: { unexpectedExits: [{ node: 'db', status: '', logTail: '' }] } }],
  ['an alarm that ended it', { violations: [alarm], facts: { endedEarlyMs: 10 } }],
])('a run with %s shows only that its faults took effect', (_, made) => {
  const evidence = of({ ...made, hasRoles: true });
  expect(evidence.runs.failed).toBe(1);
  expect(Object.keys(evidence.shown).toSorted()).toEqual(['effect:kill', 'turn:kill']);
  expect(hinderedIn(evidence)).toEqual(['fault:kill', 'fault:kill@db']);
});

const lost = violationOfKind('lost');
const crashed = { violations: [alarm], facts: { unexpectedExits: [{ node: 'db', status: '', logTail: '' }] } };
const restarted = {
  violations: [alarm],
  facts: { unexpectedExits: [{ node: 'db', status: '', logTail: '', restartedAtNs: 1 }] },
};
const outage = { ...stuck, row: outageRow('writes', 'unknown') ?? '' };
const ofCheck = { ...stuck, row: rowOf('undecidedChecker') };

test.each<[string, boolean, MadeRun]>([
  ['wrong data beside a silent node', true, { violations: [lost], findings: [stuck] }],
  ['wrong data beside a check that throws', true, { violations: [lost], findings: [ofCheck] }],
  ['a crash beside a check that throws', true, { ...crashed, findings: [ofCheck] }],
  ['wrong data beside an exit that is no crash', true, { ...crashed, violations: [lost], findings: [stuck] }],
  [
    'wrong data beside replicas that differ',
    false,
    { violations: [lost], findings: [{ ...stuck, row: rowOf('digestsDiffer') }] },
  ],
  ['wrong data beside a busy machine', false, { violations: [lost], findings: [{ ...stuck, isComplaint: false }] }],
  ['a crash, and an outage while its node is down', false, { ...crashed, findings: [outage] }],
  ['a crash, and an outage after its node was started again', true, { ...restarted, findings: [outage] }],
  ['a crash that has spoiled a heal', false, { ...restarted, findings: [{ ...stuck, row: rowOf('notHealed') }] }],
  ['a crash beside a silent node', false, { ...crashed, findings: [stuck] }],
  ['a stuck cluster', false, { violations: [violationOfKind('stuck', 'stuck')], findings: [stuck, ofCheck] }],
  ['an early end', false, { violations: [lost], facts: { endedEarlyMs: 10 }, findings: [stuck, ofCheck] }],
])('a run with %s keeps its complaint: %s', (_, isKept, made) => {
  expect(of(made)).toMatchObject({ runs: { failed: 1 }, complaint: isKept ? stuck.sentence : null });
});

test('a muted step has had its turn only if the run has got to it', () => {
  const turns = Object.keys(of({ muted: ['pause'], late: ['power'] }).shown).filter(isTurnSubject);
  expect(turns).toEqual(['turn:kill', 'turn:pause']);
});

test('a run in which a node only reports something counts like any other, also with its complaint', () => {
  expect(of({ violations: [alarm] })).toEqual(of({}));
  expect(of({ violations: [alarm], findings: [stuck] }).complaint).toBe('it answers 500');
});

test('a run that was cut short says nothing, unless the system had the time to recover', () => {
  const cut = (skipsRecovery: boolean) => of({ findings: [stuck], facts: { isInterrupted: true, skipsRecovery } });
  expect(cut(true)).toEqual(noEvidence);
  expect(cut(false).complaint).toBe('it answers 500');
});

test('a short run need not meet the demands of a long one', () => {
  const run = madeRun({ findings: [{ verdict: 'unknown', sentence: 'few writes', demand: 'progress' }] });
  expect(evidenceOfRun(run)).toMatchObject({ runs: { inconclusive: 1 }, doubt: 'few writes', complaint: null });
  expect(evidenceOfRun({ ...run, isShort: true }).runs.passed).toBe(1);
});

test.each([
  ['partition', true],
  ['partition:isolate', true],
  ['partition:halves', false],
  ['partition@api>db', true],
  ['partition@db>api', false],
  ['partition:isolate@db', true],
  ['partition:isolate@cache', false],
  ['kill', false],
])('a cut of the link from api to db stands for "%s": %s', (entry, expected) => {
  const nodes = ['api', 'cache', 'db1'];
  const roles = nodes.map((node) => ({ name: node.replace('1', ''), nodes: [node], servesClients: node === 'api' }));
  const [spec] = parseFaultSpecs(entry, nodes, { roles }).flatMap(partsOf);
  const shown = subjectsOfFault({ kind: 'partition', variant: 'isolate', grudge: { db1: ['api'] } }, { nodes, roles });
  expect(spec !== undefined && shown.includes(subjectOfEntry(spec))).toBe(expected);
});

test('a check that has passed its sabotage is wanted, until it fails in some run', () => {
  const sabotaged = (noticesSabotage: boolean) =>
    of({ facts: { verdicts: [{ checker: 'eventually', noticesSabotage, verdict: { kind: 'valid', evidence: [] } }] } });
  expect(sabotaged(false).wanted).toMatchObject([{ subject: failingCheck, isRequired: false }]);
  expect([false, true].map((notices) => failingCheck in sabotaged(notices).shown)).toEqual([false, true]);
});

test('an alarm does not hide that the system has stopped serving', () => {
  const withoutWrites = { nodes: ['db'], forMs: 20_000, attempts: 50, lastError: '500' };
  const facts = { outages: { withoutWrites, silentNodes: [], isSimulated: true } };
  expect(of({ violations: [alarm], facts, findings: [stuck] }).complaint).toBe('it answers 500');
  expect(of({ violations: [alarm], facts }).complaint).toBe('the system stopped serving its clients');
});

test('a check that passes only once has not been tested', () => {
  const verdicts = [{ checker: 'eventually', isSingleUse: true, verdict: { kind: 'valid', evidence: [] } }] as const;
  expect(of({ facts: { verdicts } }).wanted).toMatchObject([{ why: expect.stringContaining('called again') }]);
});

test('passing runs make up for one outage, but not for a repeated one', () => {
  const windows = [goodWindow({ names: ['kill'], during: { reads: 0, writes: 0 } })];
  const finding = { verdict: 'unknown', sentence: 'nothing succeeded', row: rowOf('unpredictedOutage') } as const;
  const verdictWith = (outages: number) => {
    const runs = [...Array(outages).fill(of({ findings: [finding], facts: { windows } })), ...Array(9).fill(of({}))];
    return verdictOf({ wanted: [], evidence: together(runs), findings: [] });
  };
  expect(verdictWith(1).verdict).toBe('valid');
  expect(verdictWith(2)).toMatchObject({
    verdict: 'unknown',
    reason: { sentence: expect.stringMatching(/^in 2 runs, no write succeeded during kill/) },
  });
});

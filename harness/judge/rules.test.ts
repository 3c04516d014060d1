import { expect, test } from 'vitest';
import { type RuleId, rowOf, ruleOf } from './rules.ts';
import { verdictTable } from './verdict-table.ts';

/** Stored results and the fingerprints in suites have these words. Never change one. */
const released: Readonly<Partial<Record<RuleId, string>>> = {
  checker: 'a checker objects',
  alarm: 'alarm in a node',
  crash: 'crash of a node',
  outage: 'no write after all faults',
  calmExit: 'exit without a fault',
  calmError: 'error without a fault',
  failedTakeover: "no service on the baseline's data",
  lostNode: 'a lost node',
  wrongRecord: 'the record of the run is wrong',
  filesDiffer: 'the files of the nodes differ from the record',
  endedEarly: 'ended at a sign of a violation',
  recoverySkipped: 'cut short before the check of recovery',
  maybeOutage: 'no write after all faults, which may be no violation',
  noSuccess: 'no operation succeeded',
  noEffectiveFault: 'no fault took effect',
  onlyIdleCuts: 'only partitions that the nodes did not notice',
  undecidedChecker: 'a checker could not decide',
  failedSelfTest: 'a planted violation was not convicted',
  unexpectedExit: 'unexpected exit of a node',
  restartLoop: 'a node that does not stay up',
  restarts: 'restarts of a node',
  ineffectiveKind: 'fault kind never effective',
  ineffectiveFault: 'fault without effect',
  bypassedCut: 'partitions that stopped no traffic',
  idleCut: 'a partition of links that the nodes do not use',
  idleFault: 'a fault that met nothing of a set-up',
  idleCallFault: 'a fault that hit no system call',
  unreachedFunction: 'a function that never ran',
  missedAnswer: 'an answer that never came',
  noHold: 'no thread was held',
  unprovedAction: 'an action that never succeeded',
  refusedAction: 'an action that was refused',
  weakDenseRun: 'a dense run that proves too little',
  damagedData: 'damaged data',
  unseenOldData: 'old data that no client noticed',
  notHealed: 'not healed',
  unpredictedOutage: 'window without success that the quorum sizes do not predict',
  predictedOutage: 'window without success that the quorum sizes predict',
  noProgressUnderFault: 'no reads and writes under a fault that leaves a quorum',
  noProgressAfterHeal: 'no reads and writes after a heal',
  unreadState: 'state from before a fault was not read after it',
  unreadAppends: 'acknowledged appends that nobody read',
  noJoinedLists: 'no transaction over several lists',
  missingFinalReads: 'final reads missing',
  digestsDiffer: 'digests differ or cannot be compared',
  noLeaseRead: 'no lease read while clocks lied',
  hostClockMoved: "the host's clock moved",
  recorderLag: 'recorder lag past its bound',
  busyMachine: 'a busy machine',
};

test('a released rule keeps its row, and a stored finding leads back to its rule', () => {
  for (const [id, row] of Object.entries(released))
    expect([rowOf(id as RuleId), ruleOf({ row }).id]).toEqual([row, id]);
});

test.each([
  ['no write after all faults', 'outage', 'writes'],
  ['an operation fails after all faults', 'outage', 'operation'],
  ['silent node after all faults', 'outage', 'answers'],
  ['no write during faults', 'outage', 'failover'],
  ['endless messages', 'outage', 'messages'],
  ['stall after the final heal', 'outage', 'final reads'],
  ['a role is not ready after all faults', 'outage', 'ready'],
  ['a node fails at each start after all faults', 'outage', 'starts'],
  ['an operation fails after all faults, which may be no violation', 'maybeOutage', 'operation'],
  ['silent node after all faults, which may be no violation', 'maybeOutage', 'answers'],
  ['no write during faults, which may be no violation', 'maybeOutage', 'failover'],
  ['endless messages, which may be no violation', 'maybeOutage', 'messages'],
  ['no success after the final heal', 'maybeOutage', 'final reads'],
])('the released row "%s" is one of an outage', (row, id, unserved) => {
  expect(ruleOf({ row })).toMatchObject({ id, unserved });
});

test('exactly the rules that make a run invalid have a family', () => {
  for (const { rule, verdict } of verdictTable) {
    const { id, family } = ruleOf({ row: rowOf(rule) });
    expect([id, family !== undefined]).toEqual([rule, verdict === 'invalid']);
  }
});

test('the rule of a system is no rule of the judge, even if its row begins like one', () => {
  expect(ruleOf({ row: 'no write after all faults in a log' })).toEqual({});
});

/**
 * The rules of the judge. Code names a rule by its id, which the compiler checks. Files name it by its `row`, which is frozen: stored
 * results have it, and fingerprints are made from it. The folder `rows` says when each rule applies.
 *
 * A system may add rules of its own, with rows that are not listed here. The harness knows those only by the fields of their findings.
 */

import { type ReasonId, remedies } from '#foundation';
import type { AuditFinding, Outage } from '#interfaces';

/**
 * `data`: wrong answers, or replicas that differ. `leaders`: two leaders of one term. `report`: a node shows by itself that something is
 * wrong, with a crash, an alarm or an assertion. `stuck`: the cluster or a node serves nobody.
 */
export type ViolationFamily = 'data' | 'leaders' | 'report' | 'stuck';

export type RuleId = keyof typeof rules;

/** A rule that can make a run `unknown` needs a remedy, under its own id or under its `reasonId`. */
export type RuleWithRemedy = {
  [Id in RuleId]: (typeof rules)[Id] extends Readonly<{ reasonId: ReasonId }> ? Id : Id & ReasonId;
}[RuleId];

export type Rule = Readonly<{
  row: string;
  /** The family of its violations, unless a checker names another one. Absent: it makes no run invalid. */
  family?: ViolationFamily;
  /** For the two rules about outages: what was not served. */
  unserved?: Outage['what'];
  reasonId?: ReasonId;
  /** Whether it doubts the run itself. Then it is no consequence of anything that a node has done (default: false). */
  isOfHarness?: true;
}>;

const rules = {
  checker: { row: 'a checker objects', family: 'data' },
  alarm: { row: 'alarm in a node', family: 'report' },
  crash: { row: 'crash of a node', family: 'report' },
  outage: { row: 'no write after all faults', family: 'stuck' },
  calmExit: { row: 'exit without a fault', family: 'report' },
  calmError: { row: 'error without a fault', family: 'report' },
  failedTakeover: { row: "no service on the baseline's data", family: 'report' },
  cost: { row: 'cost of faults', family: 'report' },
  lostNode: { row: 'a lost node', isOfHarness: true },
  spoiledRun: { row: 'a run that trouble of the machine has spoiled', isOfHarness: true },
  wrongRecord: { row: 'the record of the run is wrong', isOfHarness: true },
  filesDiffer: { row: 'the files of the nodes differ from the record', isOfHarness: true },
  ignoredSetting: { row: 'a finding that an ignored setting could explain', isOfHarness: true },
  closedNetwork: { row: 'a finding that the closed network could explain', isOfHarness: true },
  endedEarly: { row: 'ended at a sign of a violation' },
  recoverySkipped: { row: 'cut short before the check of recovery', reasonId: 'cancelled' },
  maybeOutage: { row: 'no write after all faults, which may be no violation', reasonId: 'maybeStuck' },
  noSuccess: { row: 'no operation succeeded' },
  noEffectiveFault: { row: 'no fault took effect' },
  onlyIdleCuts: { row: 'only partitions that the nodes did not notice' },
  undecidedChecker: { row: 'a checker could not decide' },
  failedSelfTest: { row: 'a planted violation was not convicted' },
  unexpectedExit: { row: 'unexpected exit of a node' },
  restartLoop: { row: 'a node that does not stay up', reasonId: 'failingNode' },
  failingNode: { row: 'a node that keeps failing' },
  restarts: { row: 'restarts of a node' },
  stopNote: { row: 'a stop that was not clean, or not as in a container' },
  stoppedRole: { row: 'a role that stopped working', reasonId: 'unprovedRole' },
  unprovedRole: { row: 'a role that was not seen at work' },
  deniedAnswers: { row: 'every request was denied' },
  unreachedRole: { row: 'a role that no operation needed' },
  quietRole: { row: 'a quiet role' },
  ineffectiveKind: { row: 'fault kind never effective' },
  unmetDemand: { row: 'something that was asked for, and not tested', reasonId: 'notTested' },
  ineffectiveFault: { row: 'fault without effect' },
  bypassedCut: { row: 'partitions that stopped no traffic' },
  idleCut: { row: 'a partition of links that the nodes do not use' },
  idleFault: { row: 'a fault that met nothing of a set-up' },
  idleCallFault: { row: 'a fault that hit no system call' },
  unreachedFunction: { row: 'a function that never ran' },
  missedAnswer: { row: 'an answer that never came' },
  noHold: { row: 'no thread was held' },
  unprovedAction: { row: 'an action that never succeeded' },
  refusedAction: { row: 'an action that was refused' },
  weakDenseRun: { row: 'a dense run that proves too little' },
  damagedData: { row: 'damaged data' },
  unseenOldData: { row: 'old data that no client noticed' },
  notHealed: { row: 'not healed' },
  unpredictedOutage: {
    row: 'window without success that the quorum sizes do not predict',
    reasonId: 'noProgressUnderFault',
  },
  predictedOutage: { row: 'window without success that the quorum sizes predict' },
  noProgressUnderFault: { row: 'no reads and writes under a fault that leaves a quorum' },
  noProgressAfterHeal: { row: 'no reads and writes after a heal' },
  unreadState: { row: 'state from before a fault was not read after it' },
  unreadAppends: { row: 'acknowledged appends that nobody read', reasonId: 'fewTransactions' },
  noJoinedLists: { row: 'no transaction over several lists', reasonId: 'fewTransactions' },
  missingFinalReads: { row: 'final reads missing' },
  digestsDiffer: { row: 'digests differ or cannot be compared' },
  noLeaseRead: { row: 'no lease read while clocks lied' },
  hostClockMoved: { row: "the host's clock moved", isOfHarness: true },
  recorderLag: { row: 'recorder lag past its bound', isOfHarness: true },
  blockedAttempt: { row: 'an attempt to leave the closed network' },
  busyMachine: { row: 'a busy machine' },
} as const;

const maybe = (row: string) => ({ invalid: row, unknown: `${row}, which may be no violation` });

/** The two rules about outages have a row for each thing that was not served. Without `unknown`, `notHealed` or `restartLoop` reports a doubtful one. */
const outageRows: Readonly<Record<Outage['what'], Readonly<{ invalid: string; unknown?: string }>>> = {
  writes: maybe(rules.outage.row),
  operation: maybe('an operation fails after all faults'),
  answers: maybe('silent node after all faults'),
  failover: maybe('no write during faults'),
  reliance: maybe('a node that the cluster cannot rely on'),
  messages: maybe('endless messages'),
  ready: { invalid: 'a role is not ready after all faults' },
  starts: { invalid: 'a node fails at each start after all faults' },
  'final reads': { invalid: 'stall after the final heal', unknown: 'no success after the final heal' },
};

const byRow = new Map<string, Rule & Readonly<{ id: RuleId }>>(
  (Object.keys(rules) as RuleId[]).map((id) => [rules[id].row, { id, ...rules[id] }]),
);
for (const unserved of Object.keys(outageRows) as Outage['what'][]) {
  const { invalid, unknown } = outageRows[unserved];
  const reasonId = unserved === 'final reads' ? 'missingFinalReads' : rules.maybeOutage.reasonId;
  byRow.set(invalid, { id: 'outage', ...rules.outage, row: invalid, unserved });
  if (unknown !== undefined) byRow.set(unknown, { id: 'maybeOutage', row: unknown, reasonId, unserved });
}

export function outageRow(what: Outage['what'], verdict: 'invalid' | 'unknown'): string | undefined {
  return outageRows[what][verdict];
}

/** The rule of a finding. It is empty for a system's own rule, and without a finding. */
export function ruleOf(finding: Pick<AuditFinding, 'row'> | undefined): Partial<Rule & Readonly<{ id: RuleId }>> {
  return byRow.get(finding?.row ?? '') ?? {};
}

export function rowOf(id: RuleId): string {
  return rules[id].row;
}

/** The id of a finding that is `unknown`. */
export function reasonIdOf(finding: AuditFinding | undefined): ReasonId | undefined {
  if (finding?.verdict !== 'unknown') return undefined;
  const { id = '', reasonId } = ruleOf(finding);
  const hasRemedy = Object.values(remedies).some((section) => id in section);
  return finding.reasonId ?? reasonId ?? (hasRemedy ? (id as ReasonId) : 'systemRule');
}

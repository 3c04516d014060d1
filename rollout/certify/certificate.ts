import type { ContestedPicks } from '#definitions';
import type { ReasonId } from '#foundation';
import { type Account, type Violation, verdictOf } from '#harness/judge';
import type { HuntedSystem } from '#harness/search';
import type { QuorumExamination, QuorumModel } from '#quorums';
import type { Comparison, ZonesKept } from '#quorums/report';
import type { Gain } from '../measure/measure-gain.ts';
import type { NamedRule } from '../rules/named-rules.ts';
import type { RuleCount } from '../rules/staged-rules.ts';
import type { Blame } from './blame.ts';
import type { CertifiedStep } from './certified-steps.ts';
import { type Change, changeObjection, stepLines } from './change-over.ts';
import { pickWarning } from './change-picks.ts';
import type { ConvictingScene } from './convicting-scene.ts';
import type { ComparedCrashes } from './crashes-text.ts';
import { failedCause, failedRulesSuffix } from './failed-rules.ts';
import { failuresIn, isCleared, isLesserFailure } from './failures.ts';
import type { StatedPhases } from './phases-text.ts';
import { lacking, lackOf, missingProofs, type Proofs, testedEvidence } from './proofs.ts';
import type { TestedIdentity } from './tested-identity.ts';
import { needsItsSteps } from './way-of-change.ts';

/** The result of one test of the candidate. */
export type Trial = Readonly<{
  /** A short description of the test. */
  what: string;
  command: string;
  verdict: 'valid' | 'invalid' | 'unknown' | 'failed';
  sentence: string;
  /** Why it is `unknown`, or what its crash does not explain, if the system or its check has complained. Then no other trial makes up for it. Absent: neither has. */
  complaint?: string;
  /** The number of decisions that a minimal quorum made and the next leader had to recover from a minimal quorum. Absent: not counted. */
  tight?: Readonly<{ classic: number; fast: number }>;
  /** The directory of its run. Absent: there is none. */
  directory?: string;
  /** What went wrong, the worst first. Absent: nothing, or only `sentence` says it. */
  violations?: readonly Violation[];
  /** Whether each violation is the end of a node, or the report of a runtime or a sanitizer in its log (default: false). */
  hasOnlyCrashes?: boolean;
  /** The lines of the source at which those crashes happened, as far as their stacks tell (default: none). */
  crashLines?: readonly string[];
  /** The number of operations that succeeded in a run with violations. */
  operations?: number;
  /** The status with which a node has ended by itself, and without a stack trace. Absent: none has. */
  exitStatus?: number;
  /** Whether it has failed by the measurement after a step of the change, and `sentence` says so (default: false). */
  isMeasured?: boolean;
  /** Absent: it has not failed, or a worse failure came first. */
  blame?: Blame;
}>;

/** A deliberately broken setup under the same tests, and how often they caught it. */
export type Control = Readonly<{
  what: string;
  command: string;
  /** The number of clusters that were tried. */
  seeds: number;
  convicted: number;
  /** The directories of its runs. Absent: not recorded. */
  directories?: readonly string[];
  /** The violation that convicted it, or else how its last run ended. Absent: not recorded. */
  sentence?: string;
  /** Another run that failed without convicting it, for example by a crash. Absent: there was none. */
  otherFailure?: string;
}>;

/** Whether the nodes made progress on one path exactly as the quorums predict. */
export type PathResult = Readonly<{
  path: string;
  outcome: 'agrees' | 'contradicted' | 'unmeasured';
  sentence: string;
  /** Whether it is `unmeasured` because these nodes do not show it. Then the answer does not need it, and says so (default: false). */
  isHidden?: boolean;
  /** The first contradiction, such as `writes stopped with two of three nodes, although R is 1`. Absent: there is none. */
  seen?: string;
  /** Whether a single crash stops the writes, although the quorums survive it (default: false). */
  isFragile?: boolean;
  /** A crash, an alarm or a failed assertion during the measurement, with the command that repeats it. Absent: there was none. */
  violation?: Pick<Trial, 'sentence' | 'command'>;
}>;

/** A cluster on which a measurement has taken nodes down. */
export type MeasuredCluster = Readonly<{ setting: 'today' | 'candidate'; directory: string }>;

/** What the dense hunts have tried together. `lines`: the same in sentences, of which the first two sum it up. */
export type DenseHunt = Pick<HuntedSystem, 'runs' | 'tried'> &
  Readonly<Record<'environments' | 'lines', readonly string[]>>;

/** All results of `quorum certify`. Stored in `certificate.json` and shown on the page. */
export type Certificate = Readonly<{
  version: 1;
  /** A system that cannot be given quorums gets no certificate. */
  takesQuorums: true;
  startedAt: string;
  tookMs: number;
  command: string;
  /** Null: an earlier release has not recorded it. */
  identity: TestedIdentity | null;
  candidate: string;
  today: string;
  /** What the definition states about its quorums. */
  model: QuorumModel;
  /** Whether no model is stated, and elections would make the new quorums unsafe. */
  isNotForRaft: boolean;
  isTodayUnsafe: boolean;
  /** The values of `--set` that the tests have added, so that the system promises to pass them. */
  addedSettings: readonly string[];
  /** Whether and how the change was performed on the nodes, as a sentence. Absent: no change was asked about. */
  performedChange?: string;
  /** Whether a valid run has performed it, and no such run has failed. Absent: no change was tested. */
  isChangePerformed?: boolean;
  /** What the cluster has shown after each step, also of the way back. Absent: no step was made. */
  measuredSteps?: readonly CertifiedStep[];
  /** What the scenes on nodes with today's and the new quorums have put at stake, as sentences. Absent: no such scenes were played. */
  mixedScenes?: string;
  /** For how long too few nodes were watched in each environment, as a sentence. Absent: they were not. */
  watchedOutages?: string;
  safety: QuorumExamination['safety'];
  /** Why the candidate is unsafe or undecided; null if it is safe. */
  objection: string | null;
  /** The conditions for safety with their margins, as lines. */
  proof: Readonly<Record<'today' | 'candidate', readonly string[]>>;
  /** Quorums that share no node, and the command that breaks them, as lines; empty unless the candidate is unsafe. */
  counterexample: readonly string[];
  /** Calculated from the quorums. */
  comparison: Comparison;
  crashes: ComparedCrashes;
  zones: ZonesKept | null;
  trials: readonly Trial[];
  /** One of the `trials` for each crash that today's quorums have too. They do not speak against the change. */
  softwareFindings: readonly Trial[];
  /** Null or absent: no test has failed in a scene. */
  scene?: ConvictingScene | null;
  /** The rules of Paxos behind the first failed test. Empty: none can be named. Null or absent: no test has failed. */
  failedRules?: readonly NamedRule[] | null;
  controls: readonly Control[];
  /** The latency of writes with both settings. Null: there is no `--latency` or no change, or the tests did not get that far. */
  gain: Gain | null;
  /** The medians of `gain`. Only for readers of `certificate.json`. */
  measured: readonly Readonly<{ setting: string; medianMs: number }>[];
  clusters: readonly MeasuredCluster[];
  paths: readonly PathResult[];
  /**
   * The picks between different votes that the claims of the nodes show. `counts` is null if the definition has no claims. Null: no tests
   * ran.
   */
  contestedPicks: Readonly<{ counts: ContestedPicks | null; sentence: string }> | null;
  /** The rules of Paxos, and how often scenes have tested each. */
  rules: readonly RuleCount[];
  /** Which quorums an operation needs. `comparison` follows it. Null: an earlier release has not stated it. */
  phases: StatedPhases | null;
  /** Each hunt is also one of the `trials`. Null: no dense run has ended. */
  denseHunt: DenseHunt | null;
  /** All that was promised or asked for, and which of it the tests have shown. The answer follows from it. */
  account: Account;
  /** The required proofs that `account` misses, each with its remedy; the most basic first. */
  missing: readonly string[];
  /** The file with the delays between the user's nodes; null: they are unknown. */
  delaysFrom: string | null;
  /** Where the nodes ran: `sim`, `process` or `docker`. Null: none was needed. */
  environment: string | null;
  isInterrupted: boolean;
  /** Why only the `trials` so far are known, for example after a full disk. Absent: the tests have ended in order. */
  doubt?: string;
  /** Whether the system is the built-in node. Only for readers of `certificate.json`. */
  isBuiltIn: boolean;
  /** What the controls are, as the words before their table. */
  controlsIntro: string;
  /** Which nodes were tested, as a sentence. */
  nodes: string;
  /** Null: the candidate is not safe. */
  change: Change | null;
  /** How to make the change, in sentences. */
  changeOver: string;
  /** The other proofs that `account` misses, as sentences. Only for readers of `certificate.json`. */
  notCovered: readonly string[];
}>;

export type Answer = Readonly<{
  verdict: 'invalid' | 'unknown' | 'valid';
  /** For example `DO NOT`. */
  words: string;
  reason: string;
  /** Why it is `unknown`. */
  reasonId?: ReasonId | undefined;
}>;

/** `passedText`: the reason if nothing speaks against the change. */
type Judged = Pick<
  Certificate,
  | 'safety'
  | 'objection'
  | 'trials'
  | 'failedRules'
  | 'change'
  | 'isInterrupted'
  | 'doubt'
  | 'isNotForRaft'
  | 'isChangePerformed'
> &
  Readonly<{ proofs: Proofs; passedText: string }>;

const answerWords = { valid: 'NO OBJECTION FOUND', invalid: 'DO NOT', unknown: 'NOT ENOUGH EVIDENCE' } as const;

/**
 * The answer to the change request, with the strongest reason. Only a crash, an alarm or a stall that today's quorums have shown too is no objection. A bug
 * that the definition lists as known is one. Pure. `lostText` names the paths that the loss of a zone stops.
 */
export function answerOf(certificate: Judged, lostText: string | null): Answer & Pick<Certificate, 'account'> {
  const { safety, objection, trials, proofs, change, isInterrupted, passedText } = certificate;
  const hasSteps = change !== null && needsItsSteps(change);
  const ofDirect = change === null ? null : changeObjection(change);
  const ofChange = hasSteps ? null : ofDirect;
  const { failedRules: rules, doubt } = certificate;
  const [failed] = failuresIn(trials);
  const ofSoftware = trials.some(isCleared) ? "your software has a bug, with today's quorums too. Apart from it, " : '';
  const objections = [
    ...(safety === 'unsafe' ? [objection ?? 'the quorums are unsafe'] : []),
    ...(ofChange?.verdict === 'invalid' ? [withLostZone(ofChange.reason, lostText)] : []),
    ...(failed === undefined || isLesserFailure(failed) ? [] : [failureReason(failed, rules)]),
    ...(lostText === null ? [] : [lostText]),
    ...(failed === undefined ? [] : [failureReason(failed, rules)]),
  ];
  const undecided = objection ?? 'whether the quorums are safe is undecided';
  const wanted = [
    ...lacking('the safety of the quorums', safety === 'undecided' ? undecided : null, 'undecidedQuorums'),
    ...lacking(
      'the rest of the certification',
      isInterrupted ? 'the certification was interrupted' : null,
      'cancelled',
    ),
    ...proofs.wanted,
    ...lacking('the steps', hasSteps && certificate.isChangePerformed !== true ? 'they were not performed' : null),
    ...lacking('a safe change', ofChange && ofChange.verdict !== 'invalid' ? ofChange.reason : null, 'unsafeChange'),
  ];
  const shown = { ...testedEvidence({ ...proofs, wanted }, trials), doubts: doubt === undefined ? [] : [doubt] };
  const findings = objections.map(() => ({ standing: 'new' }) as const);
  const { verdict, reasonId, tested, missing } = verdictOf({ ...shown, findings });
  const account = { tested, missing };
  // If the nodes cannot be tested, only the calculation speaks. Steps whose tests were cut short, or have shown too little, are not ruled out.
  const isOnlyCalculated = certificate.isChangePerformed === undefined && !isInterrupted && doubt === undefined;
  if (hasSteps && ofDirect !== null && verdict === 'unknown' && isOnlyCalculated) {
    const { verdict: direct, reason } = ofDirect;
    const ofUnknown = direct === 'unknown' && { reasonId: 'unsafeChange' as const };
    return { verdict: direct, words: answerWords[direct], ...ofUnknown, reason, account };
  }
  const ofSteps =
    hasSteps && ofDirect?.verdict === 'invalid' && verdict === 'unknown' && change.method !== 'members'
      ? `. Without the steps, ${ofDirect.reason}`
      : '';
  // An answer that permits nothing has the condition in its steps.
  const conditions = conditionsOf(certificate, verdict === 'valid');
  return {
    verdict,
    words: answerWords[verdict],
    reasonId: reasonId && (missingProofs(account)[0]?.reasonId ?? reasonId),
    reason: objections[0] ?? `${conditions}${lackOf(shown) ?? ofSoftware + passedText}${ofSteps}`,
    account,
  };
}

/** The remedy of an unsafe change is in its later sentences. It would lead to quorums that the loss of a zone rules out. */
function withLostZone(reason: string, lostText: string | null): string {
  return lostText === null ? reason : `${reason.replace(/\. [A-Z].*/s, '')}. Also, ${lostText}`;
}

function failureReason({ what, sentence, blame, isMeasured }: Trial, rules: Certificate['failedRules']): string {
  if (isMeasured === true) return sentence;
  const found = `${sentence.replace(/\.$/, '')}${failedRulesSuffix(rules)}`;
  if (blame?.on === 'today') return `a test failed (${what}), with today's quorums too: ${found}`;
  const cause = failedCause(rules);
  return `${cause === null ? '' : `${cause}; `}a test failed (${what}): ${found}`;
}

/** The calculation assumes what the model leaves open, and the reader has to learn of that in the first line. */
function conditionsOf(certificate: Judged, hasPassed: boolean): string {
  const { change } = certificate;
  const conditions = [
    change && hasPassed ? newClusterWarning(change) : null,
    raftWarning(certificate),
    change && pickWarning(change),
    change && hasPassed ? rewriteWarning(change) : null,
  ];
  return conditions.map((condition) => (condition === null ? '' : `${condition}; `)).join('');
}

/** A certificate for a new cluster must not be taken for one of a change. */
function newClusterWarning({ method, isTodayAssumed }: Change): string | null {
  return isTodayAssumed && method !== 'log' ? 'only for a new cluster' : null;
}

function rewriteWarning(change: Change): string | null {
  if (!change.needsRewrite || stepLines(change).length === 0) return null;
  return pickWarning(change) === null
    ? 'safe only if every key is read or written again'
    : 'all keys have to be rewritten';
}

function raftWarning({ isNotForRaft, change }: Judged): string | null {
  if (isNotForRaft) return 'these quorums are not for Raft';
  return change?.isNotForRaft === true && !change.isTodayAssumed ? 'this change is not for Raft' : null;
}

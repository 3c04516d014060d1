import type { Op } from '#checker';
import type { ReasonId } from '#foundation';
import { asksForVirtualTime } from '#harness/plan';
import type { AuditFinding } from '#interfaces';
import { type FaultStep, faultName, hitNodes, namesIn, type Schedule, unnoticedText } from '#nemesis';
import type { Violation } from '../failure/violation.ts';
import { faultWindows, nemesisEvent, partsOfWindow } from '../fault-windows.ts';
import { finalChecker, noDataText } from '../judge-final-check.ts';
import type { Judgement } from '../judge-run.ts';
import { hasNodeDown, hasStoppedNode } from '../node-exits.ts';
import { checkComplains, faultSubject, isOfLongRuns } from '../proofs.ts';
import { unusedRolesIn } from '../role-findings.ts';
import { type RuleId, reasonIdOf, ruleOf } from '../rules.ts';
import type { RunFacts } from '../run-facts.ts';
import { reachSubject } from '../tested-roles.ts';
import { isDemanding } from '../window-outcomes.ts';
import { type Evidence, mergedProofs, noEvidence, type WantedProof } from './evidence.ts';
import {
  anyFault,
  chosenSubjects,
  effectSubject,
  failingCheck,
  heldThreads,
  onRealNodesSubject,
  outageSubject,
  partSubject,
  subjectsOfFault,
  turnSubject,
} from './subjects.ts';

export type EvidenceSources = Readonly<{
  judgement: Pick<Judgement, 'findings' | 'proved' | 'plan' | 'facts'>;
  violations: readonly Violation[];
  ops: readonly Op[];
  /** Whether the plan is too short for the demands of a whole run, as the steps of a test file are (default: false). */
  isShort?: boolean;
  /** Further subjects that the run shows if it has passed (default: none). */
  alsoShown?: readonly string[];
}>;

type Doubt = Pick<AuditFinding, 'sentence' | 'reasonId' | 'isComplaint' | 'demand'>;

/** Wrong data explains these complaints. It is no reason for a node to be silent or to end. */
const ofWrongData: readonly RuleId[] = ['digestsDiffer', 'missingFinalReads'];
/** A crash does not explain these if its node is back. */
const ofRecovery: readonly RuleId[] = ['maybeOutage', 'stoppedRole'];
const ofOutage: readonly RuleId[] = ['unpredictedOutage', 'noProgressUnderFault'];
const ofReach: readonly RuleId[] = ['unreachedRole', 'deniedAnswers'];

/**
 * What one run has shown. Only a run that has passed shows that the system survives its faults, and that its checks work. A run with a
 * violation has passed too if a node has only reported something and gone on, because then all other checks were made. Pure.
 */
export function evidenceOfRun(sources: EvidenceSources): Evidence {
  const { judgement, violations, isShort = false, alsoShown = [] } = sources;
  const { findings, proved, facts } = judgement;
  const unknown = findings.flatMap((one) => (one.verdict === 'unknown' ? { ...one, reasonId: reasonIdOf(one) } : []));
  const hasViolation = findings.some(({ verdict }) => verdict === 'invalid');
  const doubts: readonly Doubt[] = [
    ...unknown.filter((one) => one.subject === undefined && !(isShort && isOfLongRuns(one))),
    ...(hasViolation ? outageBesideReport(facts) : []),
  ];
  const outcome =
    hasViolation && !hasGoneOn(violations, facts) ? 'failed' : doubts.length > 0 ? 'inconclusive' : 'passed';
  const complaint = complaintIn(outcome === 'failed' ? unexplained(unknown, violations, facts) : doubts, facts);
  const spoiled = unknown.find((one) => ruleOf(one).id === 'spoiledRun');
  // It owes no proof, because its faults and checks had no fair chance.
  if (spoiled !== undefined && !hasViolation && complaint === null) return evidenceOfVerdict(spoiled);
  // A run that was cut short says nothing for or against the system.
  if (outcome === 'inconclusive' && facts.isInterrupted && complaint === null) return noEvidence;
  const faults = faultsOf(sources);
  const ofCheck = facts.verdicts.find(({ checker }) => checker === finalChecker);
  const { testedRoles = [] } = facts;
  const reached = testedRoles.flatMap(({ role, why }) => (why === null ? reachSubject(role) : []));
  const shown = [
    ...(ofCheck?.noticesSabotage === true || ofCheck?.verdict.kind === 'invalid' ? [failingCheck] : []),
    ...faults.tried.map(turnSubject),
    ...(outcome === 'inconclusive' ? outagesIn(unknown, facts) : faults.effective.map(effectSubject)),
    ...(outcome === 'passed' ? [...proved, ...reached, ...faults.subjects, ...alsoShown] : []),
    ...(outcome === 'passed' && !asksForVirtualTime(judgement.plan) ? faults.effective.map(onRealNodesSubject) : []),
  ];
  return {
    runs: { ...noEvidence.runs, [outcome]: 1 },
    shown: Object.fromEntries(shown.map((subject) => [subject, 1])),
    wanted: mergedProofs([
      ...(facts.checksNoData === true && outcome !== 'failed' ? limitsWithoutCheck(facts) : []),
      ...(ofCheck?.noticesSabotage === false ? [chosen(failingCheck, 'it has never been seen to fail')] : []),
      ...(ofCheck?.isSingleUse === true
        ? [chosen(failingCheck, 'it passed, and failed when it was called again')]
        : []),
      ...faults.idle.map((name) =>
        chosen(faultSubject(name), unnoticedText(name) ?? `${name} never took effect`, 'neverEffective'),
      ),
      ...faults.left.map((subject) =>
        chosen(subject, 'the runs have left it out, to avoid a finding', 'behindKnownBug'),
      ),
      ...(outcome === 'failed'
        ? faults.hit.map((subject) => chosen(subject, 'every run with it failed', 'behindKnownBug'))
        : []),
      ...(outcome === 'inconclusive' ? faults.effective.flatMap((name) => undecidedFault(name, doubts)) : []),
      // A failing run may end before its checks have seen anything.
      ...(outcome === 'failed' ? [] : owedIn(unknown, facts, isShort)),
    ]),
    complaint: complaint?.sentence ?? null,
    complaintId: complaint?.reasonId,
    doubt: outcome === 'inconclusive' ? (doubts[0]?.sentence ?? null) : null,
    doubtId: outcome === 'inconclusive' ? doubts[0]?.reasonId : undefined,
  };
}

/** The evidence of a run of which only the verdict is known. `isComplaint`: the system is the reason for `unknown`, as when it does not start. */
export function evidenceOfVerdict(
  { verdict, sentence, reasonId }: Pick<AuditFinding, 'verdict' | 'sentence' | 'reasonId'>,
  { isComplaint = false, shown = [] }: Readonly<{ isComplaint?: boolean; shown?: readonly string[] }> = {},
): Evidence {
  const { runs } = noEvidence;
  if (verdict === 'invalid') return { ...noEvidence, runs: { ...runs, failed: 1 } };
  if (verdict === 'unknown')
    return {
      ...noEvidence,
      runs: { ...runs, inconclusive: 1 },
      complaint: isComplaint ? sentence : null,
      complaintId: isComplaint ? reasonId : undefined,
      doubt: sentence,
      doubtId: reasonId,
      ...(reasonId === 'spoiledRun' && { spoiled: 1 }),
    };
  return { ...noEvidence, runs: { ...runs, passed: 1 }, shown: Object.fromEntries(shown.map((one) => [one, 1])) };
}

function outagesIn(unknown: readonly AuditFinding[], facts: RunFacts): readonly string[] {
  if (!unknown.some((one) => ofOutage.some((id) => id === ruleOf(one).id))) return [];
  const stopped = facts.windows.filter((window) => isDemanding(window, facts) && window.during.writes === 0);
  return stopped.map(({ names }) => outageSubject(names.join('+')));
}

/** Whether nodes have only reported something, such as an alarm, and have stayed up to the end. */
function hasGoneOn(violations: readonly Violation[], facts: RunFacts): boolean {
  const areReports = violations.length > 0 && violations.every(({ family }) => family === 'report');
  return areReports && !hasStoppedNode(facts) && facts.endedEarlyMs === undefined;
}

/** The judge takes refused writes for a consequence of any failed check, also of an assertion. A report must not excuse them. */
function outageBesideReport({ outages, failedReliances = [] }: RunFacts): readonly Doubt[] {
  const { withoutWrites = null, stop, lostKinds = [] } = outages ?? {};
  const isStuck = withoutWrites !== null || (stop !== undefined && !stop.doubt) || lostKinds.length > 0;
  return isStuck || failedReliances.length > 0
    ? [{ sentence: 'the system stopped serving its clients', reasonId: 'maybeStuck', isComplaint: true }]
    : [];
}

/**
 * The doubts of a failed run that its violations do not explain. A known bug must not hide them. A dead node explains nearly all, but
 * not a complaint of a check, because `eventually` runs only if all nodes are ready.
 */
function unexplained(
  unknown: readonly AuditFinding[],
  violations: readonly Violation[],
  facts: RunFacts,
): readonly Doubt[] {
  const families = violations.map(({ family }) => family);
  if (families.length === 0 || families.includes('stuck') || facts.endedEarlyMs !== undefined) return [];
  const hasCrashed = families.includes('report') && hasStoppedNode(facts);
  return unknown.filter((one) => {
    const { id } = ruleOf(one);
    if (!hasCrashed) return !ofWrongData.some((rule) => rule === id);
    return id === 'undecidedChecker' || (!hasNodeDown(facts) && ofRecovery.some((rule) => rule === id));
  });
}

/** If the run was cut short before the system could recover, only an exit or a check can be blamed on the system. */
function complaintIn(doubts: readonly Doubt[], facts: RunFacts): Doubt | null {
  const isOwn = hasStoppedNode(facts) || facts.verdicts.some(({ verdict }) => verdict.code === checkComplains);
  if (facts.skipsRecovery === true && !isOwn) return null;
  return doubts.find(({ isComplaint }) => isComplaint === true) ?? null;
}

/** `tried`, `effective` and `idle` are names of faults. The subjects `hit` took effect or were to come, and those `left` were muted. */
type RunFaults = Readonly<Record<'tried' | 'effective' | 'idle' | 'hit' | 'left' | 'subjects', readonly string[]>>;

function faultsOf({ judgement: { plan, facts }, ops }: EvidenceSources): RunFaults {
  const { windows, simulation } = facts;
  const numbers = new Set(windows.filter(({ outcome }) => outcome === 'effective').map(({ number }) => number));
  const proved = faultWindows(ops).filter(({ number }) => numbers.has(number));
  const struck = proved.flatMap(partsOfWindow);
  const injected = new Set(windows.flatMap(({ names }) => names));
  const effective = new Set(struck.map(faultName));
  const muted = plan.schedule.steps.filter(({ isMuted }) => isMuted === true);
  const hasHolds = (simulation?.holds?.count ?? 0) > 0;
  return {
    tried: [...injected, ...reachedMuted(ops, plan.schedule).flatMap((step) => namesIn(step.plan))],
    effective: [...effective],
    idle: [...injected].filter((name) => !effective.has(name)),
    hit: [
      ...struck.flatMap((fault) =>
        chosenSubjects(
          faultName(fault),
          fault.kind === 'overlap' || fault.kind === 'quorum' ? [] : hitNodes(fault),
          plan,
        ),
      ),
      // A failure may have ended the run before its faults.
      ...plan.schedule.steps.flatMap((step) => (step.isMuted === true ? [] : namesIn(step.plan).map(faultSubject))),
      ...(hasHolds ? [heldThreads] : []),
    ],
    left: muted.flatMap((step) => namesIn(step.plan).flatMap((name) => chosenSubjects(name, victimsOf(step), plan))),
    subjects: [
      ...proved.flatMap((window) =>
        partsOfWindow(window).flatMap((fault) =>
          subjectsOfFault(fault, plan, plan.schedule.steps[window.number - 1]?.plan),
        ),
      ),
      ...(hasHolds ? [heldThreads] : []),
      ...(hasHolds || struck.length > 0 ? [anyFault] : []),
    ],
  };
}

/** The muted steps that the run has got to. It would have injected them, and would have had no time for the others either. */
function reachedMuted(ops: readonly Op[], schedule: Schedule): readonly FaultStep[] {
  const events = ops.map(nemesisEvent).flatMap((one) => (one?.phase === 'muted' ? one.event : []));
  return events.flatMap((event) => ('window' in event ? (schedule.steps[event.window] ?? []) : []));
}

/** Empty: they are only known when the step is performed. */
function victimsOf({ plan, aim }: FaultStep): readonly string[] {
  return plan.on === 'nodes' && aim === undefined ? hitNodes(plan.fault) : [];
}

function limitsWithoutCheck(facts: RunFacts): readonly WantedProof[] {
  const unused = facts.testedRoles === undefined ? unusedRolesIn(facts) : [];
  const roles = unused.map(({ subject = '' }) => chosen(subject, 'no operation has reached it'));
  return [chosen(partSubject('lost or wrong data'), noDataText), ...roles];
}

function chosen(subject: string, why: string, reasonId?: ReasonId): WantedProof {
  return { subject, isRequired: false, why, reasonId, ...(reasonId === 'behindKnownBug' && { isHindered: true }) };
}

/** The fault may be the very reason why its runs reach no verdict, unless the reason is that other faults have missed. */
function undecidedFault(name: string, doubts: readonly Doubt[]): readonly WantedProof[] {
  const why = 'every run in which it took effect ended unknown';
  const isRequired = doubts.some(({ demand }) => demand !== 'each-kind');
  const proof = chosen(faultSubject(name), why, 'onlyUnknownRuns');
  return [proof, { ...proof, subject: effectSubject(name), isRequired }];
}

/** A short plan only has to show that one failure is gone, so it need not get further into the system than that. */
function owedIn(
  unknown: readonly AuditFinding[],
  { testedRoles = [] }: RunFacts,
  isShort: boolean,
): readonly WantedProof[] {
  const isWaived = (one: AuditFinding): boolean => isShort && ofReach.some((id) => id === ruleOf(one).id);
  return [
    ...unknown.flatMap((one) => owedBy(one).map((proof) => (isWaived(one) ? { ...proof, isRequired: false } : proof))),
    ...testedRoles.flatMap(({ role, why, reasonId }) =>
      why === null ? [] : chosen(reachSubject(role), why, reasonId ?? 'unreachedRole'),
    ),
  ];
}

/** The user has declared each check. A fault is only required if the command says so. */
function owedBy({ subject, sentence: why, reasonId }: AuditFinding): readonly WantedProof[] {
  if (subject === undefined) return [];
  const fault = subject.startsWith(faultSubject('')) ? subject.slice(faultSubject('').length) : null;
  return [{ subject, isRequired: fault === null, why: unnoticedText(fault ?? '') ?? why, reasonId }];
}

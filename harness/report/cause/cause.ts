import type { Op } from '#checker';
import { maskedText, type ReasonId } from '#foundation';
import {
  type AddedFault,
  addedFaults,
  faultWindows,
  isCrash,
  type JudgedViolations,
  nemesisEvent,
  outageFindings,
  type RuleResult,
  reasonIdOf,
  rowOf,
  ruleOf,
  splitJudgement,
  type Told,
  type Violation,
} from '#harness/judge';
import { holdsText } from '#harness/plan';
import { raceSort, sceneSorts, triggerSorts } from '#nemesis';
import type { PageLogs } from '../page/page-logs.ts';
import { type FailedScene, failedScene, timedScenes } from '../scene/failed-scene.ts';
import { crashList } from './crash-list.ts';
import { failedCheck } from './failed-check.ts';
import { faultContext, mayHaveHit } from './fault-context.ts';
import { afterLostMarks } from './lost-marks.ts';
import { type Moment, momentAt, violationMoment } from './moment.ts';
import { type Course, exitTrouble, loggedTrouble, startTrouble, type Trouble } from './node-causes.ts';
import { outageTrouble } from './outage-causes.ts';
import { serverErrors, serverWords } from './server-errors.ts';
import { stuckNodes } from './stuck-nodes.ts';
import { verdictSentence } from './verdict-sentence.ts';
import { wrongClocks } from './wrong-clocks.ts';

/** Why a run has its verdict, for the first screen of its report. */
export type Cause = Readonly<{
  /** What went wrong first. */
  sentence: string;
  exitWords?: Told['exitWords'];
  /** Why it is `unknown`. */
  reasonId?: ReasonId | undefined;
  /** The violations of an invalid run, the earliest first. */
  violations: readonly Violation[];
  /** The faults at that time, and what the servers said, in sentences. */
  faults: readonly string[];
  errors: readonly string[];
  /** Each crash with its stack, in sentences. */
  crashes: readonly string[];
  /** What stuck nodes are doing, in sentences. */
  stuck: readonly string[];
  /** When it went wrong; absent: the run does not tell. */
  atMs?: number;
  moment?: Moment;
  outage?: Trouble['outage'];
  /** The node that has failed, and when; absent: the cause is no single node, or has no time. */
  failed?: Readonly<{ node: string; atMs: number }>;
  /** The scene of the first violation; absent: it belongs to none. */
  scene?: FailedScene;
  /** The findings that only follow from it. */
  consequences: readonly RuleResult[];
}>;

/** `needed`: as for `faultContext`. */
export type CauseSources = Readonly<{
  ops: readonly Op[];
  logs: PageLogs | null;
  needed: readonly number[] | null;
}>;

/** It says what happened and what was going on, and blames no fault. It only chooses words, and never changes a verdict. Pure. */
export function causeOf(judgement: JudgedViolations, sources: CauseSources): Cause {
  const { verdict, findings, facts } = judgement;
  const { ops, logs, needed } = sources;
  const possible = new Set(facts.windows.filter(mayHaveHit).map(({ number }) => number));
  const course = { ops, windows: faultWindows(ops).filter(({ number }) => possible.has(number)) };
  const first = findings.find((finding) => finding.verdict === verdict);
  const isOfNodes = verdict !== 'valid' && ruleOf(first).isOfHarness !== true;
  const signs = verdict === 'invalid' ? signsOf(judgement, course, sources) : [];
  const trouble = signs[0]?.trouble ?? (isOfNodes ? troubleOf(judgement, course, sources) : null);
  const violations = signs.map(({ violation }) => violation);
  const stop = signs.find(({ violation }) => violation.family === 'stuck')?.trouble ?? trouble;
  const isStuck = findings
    .map(ruleOf)
    .some(({ id, unserved }) => id === 'outage' || (unserved ?? 'final reads') !== 'final reads');
  const stuck =
    isStuck || (verdict !== 'valid' && facts.threads !== undefined)
      ? stuckNodes(facts.threads ?? [], logs, { ...stop?.moment, untilMs: stop?.isLasting ? undefined : stopMs(ops) })
      : [];
  const crashes = crashList(judgement);
  if (trouble === null)
    return {
      sentence: verdictSentence(judgement),
      reasonId: reasonIdOf(first),
      faults: [],
      errors: [],
      crashes,
      stuck,
      consequences: [],
      violations,
    };
  const { moment, isLasting = false } = trouble;
  const main = findings.find((one) => one.verdict === verdict && one.row === trouble.row) ?? first;
  // Wrong answers stop nothing, so other evidence is missing for reasons of its own.
  const isStop = ruleOf(first).id !== 'checker';
  const { races } = judgement.plan;
  const scene = violations[0] && failedScene(violations[0], sources, judgement.plan.nodes);
  return {
    ...(scene && { scene }),
    sentence: violations[0]?.sentence ?? sentenceOf(trouble, judgement),
    exitWords: trouble.exitWords,
    reasonId: reasonIdOf(main),
    violations,
    crashes,
    stuck,
    faults: faultContext(
      facts.windows,
      moment && { ...moment, isLasting },
      needed,
      races !== undefined && hasHolds(judgement) ? holdsText(races) : null,
      facts.addedFaults.filter((one) => mayHaveCaused(trouble, one)),
    ),
    ...(moment !== null && { atMs: moment.toMs, moment }),
    ...(trouble.outage !== undefined && { outage: trouble.outage }),
    ...(moment?.node !== undefined && { failed: { node: moment.node, atMs: moment.toMs } }),
    errors: moment === null ? [] : serverErrors(moment, logs),
    consequences: findings.filter(
      (one) =>
        isStop &&
        one.verdict === 'unknown' &&
        one !== main &&
        ruleOf(one).isOfHarness !== true &&
        ruleOf(one).id !== 'unprovedAction',
    ),
  };
}

type Sign = Readonly<{ trouble: Trouble; violation: Violation }>;

/** The first violation of each kind. The earliest comes first. One without a time shows only at the end of the run. */
function signsOf(whole: JudgedViolations, course: Course, sources: CauseSources): readonly Sign[] {
  const parts = splitJudgement(whole);
  const added = addedFaults(course.ops);
  const signs = parts.flatMap(({ kind, family, judgement, place = null, isCustom, lapsedKinds }): readonly Sign[] => {
    const trouble = troubleOf(judgement, course, sources);
    if (trouble === null) return [];
    const { moment } = trouble;
    const words = trouble.isTypical === true ? `: ${maskedText(trouble.quote ?? '', whole.plan.nodes)}` : '';
    const aliases = new Set(parts.flatMap((part) => (part.kind === kind ? part.aliases : [])));
    const atMs = moment === null ? null : (moment.shownMs ?? moment.toMs);
    // The work of an operation may be lost long after its answer.
    const untilMs = moment?.isOfOperation === true ? null : atMs;
    const earlier = course.windows.filter(({ injectedNs }) => untilMs === null || injectedNs / 1e6 <= untilMs);
    const sorts = [
      ...(hasHolds(whole) ? [raceSort] : []),
      ...earlier.flatMap(({ fault }) => (fault === null ? [] : triggerSorts(fault))),
      ...added.flatMap((one) =>
        mayHaveCaused(trouble, one) && one.injectedNs / 1e6 <= (untilMs ?? Infinity) ? triggerSorts(one.fault) : [],
      ),
      ...timedScenes(course.ops).flatMap(({ played, fromMs }) =>
        fromMs <= (untilMs ?? fromMs) ? sceneSorts(played.scene) : [],
      ),
    ];
    const claim = judgement.facts.verdicts[0]?.verdict.claim;
    const clocks = wrongClocks(moment ?? { fromMs: Infinity, toMs: Infinity }, course.windows);
    const violation: Violation = {
      kind: place === null ? `${kind}${words}` : kind,
      ...(aliases.size > 0 && { aliases: Array.from(aliases, (one) => `${one}${words}`) }),
      ...(lapsedKinds.length > 0 && { lapsedKinds: [...new Set(lapsedKinds)] }),
      family,
      sentence:
        (whole.plan.firstBuild !== undefined && earlier.length > 0 ? "On the baseline's data: " : '') +
        (family === 'stuck' ? 'Liveness violation: ' : '') +
        sentenceOf(
          family === 'stuck' && place !== null ? { ...trouble, detail: `a deadlock in ${place}` } : trouble,
          judgement,
        ),
      exitWords: trouble.exitWords,
      check: failedCheck(judgement),
      place,
      atMs,
      ...(moment?.node !== undefined && { node: moment.node }),
      operations: moment?.operations.map(({ invokeIndex }) => invokeIndex) ?? [],
      ...(claim && { claim }),
      after: [...new Set(sorts)],
      ...(clocks !== undefined && { wrongClocks: clocks }),
      ...(trouble.isAtStart === true && { isAtStart: true }),
      ...(trouble.isOfRecoveryTest === true && { isOfRecoveryTest: true }),
      ...(isCustom === true && { isCustom }),
    };
    return [{ trouble, violation }];
  });
  const timeOf = ({ violation }: Sign): number => violation.atMs ?? Number.MAX_VALUE;
  // The audit of a system that reports its protocol has an order of its own.
  const isByTime = whole.facts.isExitViolation === true;
  const ordered = isByTime ? signs.toSorted((one, other) => timeOf(one) - timeOf(other)) : signs;
  // Of two violations of one kind, that of the history says more than that of an oracle.
  return [...new Set(ordered.map(({ violation }) => violation.kind))].flatMap(
    (kind) => (isOfData(kind, signs) ? signs : ordered).find(({ violation }) => violation.kind === kind) ?? [],
  );
}

/** A scene and a script tell of their own faults, and so does the test of recovery when a node fails it. */
function mayHaveCaused({ isOfRecoveryTest }: Trouble, { purpose }: Pick<AddedFault, 'purpose'>): boolean {
  return purpose === 'recovery' ? isOfRecoveryTest !== true : purpose !== 'scene' && purpose !== 'script';
}

/** When a stop during faults was noticed. The faults were then healed, so later lines of a log are about the recovery. */
function stopMs(ops: readonly Op[]): number | undefined {
  const noticed = ops.find((op) => nemesisEvent(op)?.phase === 'stop');
  return noticed && noticed.timeNs / 1e6;
}

function hasHolds({ facts }: JudgedViolations): boolean {
  return (facts.simulation?.holds?.count ?? 0) > 0;
}

function isOfData(kind: string, signs: readonly Sign[]): boolean {
  return signs.some(({ violation }) => violation.kind === kind && violation.family === 'data');
}

function sentenceOf({ what, detail, quote = '' }: Trouble, judgement: JudgedViolations): string {
  const head = detail === undefined ? what : `${what} (${detail})`;
  if (quote !== '') return `${head}: ${serverWords(quote)}`;
  const plain = verdictSentence(judgement);
  return head === plain.replace(/\.$/, '') ? plain : `${head}.`;
}

/** Null: nothing went wrong in the system, and the run only proves too little. */
function troubleOf(judgement: JudgedViolations, course: Course, { logs }: CauseSources): Trouble | null {
  const { verdict, findings, facts } = judgement;
  const { unexpectedExits, isFaultLeft = false } = facts;
  const first = findings.find((finding) => finding.verdict === verdict);
  const { id: rule, unserved } = ruleOf(first);
  const asItIs = {
    what: verdictSentence(judgement).replace(/\.$/, '') + afterLostMarks(facts, course.windows),
    moment: violationMoment(facts, course.ops, logs),
  };
  if (rule === 'checker' || rule === 'alarm') return asItIs;
  const [report] = first?.lines === undefined ? [] : (facts.loggedCrashes ?? []);
  if (report !== undefined) return loggedTrouble(report);
  const exit = unexpectedExits.find((one) => verdict === 'unknown' || isCrash(one, facts));
  if (exit !== undefined) return { ...exitTrouble(exit, course), row: rowOf('unexpectedExit') };
  const rows = findings.map(({ row }) => row);
  const outages = verdict === 'valid' ? [] : outageFindings(facts, verdict).filter(({ row }) => rows.includes(row));
  const [stuck] = outages.flatMap(({ outage }) => outageTrouble(outage, facts, course) ?? []);
  const unready = isFaultLeft || (verdict === 'invalid' && stuck === undefined) ? undefined : facts.unreadyNode;
  const trouble = (unready === undefined ? null : startTrouble(unready, facts, course)) ?? stuck;
  if (trouble !== undefined) return trouble;
  if (unserved === 'messages') return { ...asItIs, moment: momentAt(facts.messageLoop?.fromMs), isLasting: true };
  if (rule === 'cost' && verdict === 'invalid') return { ...asItIs, moment: momentAt(facts.excessMs) };
  return verdict === 'invalid' ? asItIs : null;
}

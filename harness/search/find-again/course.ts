import type { Op } from '#checker';
import type { AddedFault, Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { type LeaderSpan, readObservations, readOps } from '#harness/stored';
import { episodeStarts } from '#nemesis';
import { recoveryFaultsBefore } from '../explain/added-steps.ts';
import { type BegunStep, begunSteps, lastIntactMs } from '../explain/begun-steps.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';

/** What led to the violation of a run. */
export type Course = Readonly<{
  plan: RunPlan;
  violation: Violation;
  /** The steps that came before the violation, in their order. Each has the leader of its time, if that is known. */
  steps: readonly BegunStep[];
  /** Those of the episode that came closest to the harm. */
  nearest: readonly BegunStep[];
  /** The faults of the test of recovery before the violation. Default: none. */
  added?: readonly AddedFault[];
  /** The same as steps. They have no place in the schedule, so their index is -1. */
  addedSteps?: readonly BegunStep[];
  /** The earliest time at which the harm can have shown; 0: the run does not tell. */
  harmMs: number;
}>;

/** Nodes are asked for their leader about once a second. */
const leaderAgeMsMax = 1100;

export async function courseOf(
  { files, plan }: Pick<RepeatableRun, 'files' | 'plan'>,
  violation: Violation,
): Promise<Course> {
  const ops = await readOps(files);
  const spans = readObservations(files)?.leaders ?? [];
  const all = begunSteps(ops, plan).filter(({ isIdle }) => !isIdle);
  const steps = all
    .filter(({ effectMs }) => effectMs <= (violation.atMs ?? Infinity))
    .map((step) => ({ ...step, leader: step.leader ?? leaderAt(step.effectMs, spans, all) }));
  const intactMs = lastSeenMs(ops, violation) ?? lastIntactMs(ops, violation);
  // A write that only the final reads miss was mostly lost by the first fault after it.
  const isSeenAtEnd = intactMs !== null && all.every((step) => healedMs(step) < (violation.atMs ?? Infinity));
  const closest = (isSeenAtEnd ? steps.find((step) => healedMs(step) >= intactMs) : undefined) ?? steps.at(-1);
  const starts = episodeStarts(plan.schedule);
  const episodeOf = ({ index }: BegunStep): number => starts.findLastIndex((start) => start <= index);
  const nearest = steps.filter((step) => episodeOf(step) === episodeOf(closest ?? step));
  const added = recoveryFaultsBefore(ops, violation);
  const addedSteps = added.map((one): BegunStep => {
    const effectMs = one.injectedNs / 1e6;
    const window = { ...one, number: 0, outcome: 'effective', evidence: '', clocks: [], healedNs: one.endNs } as const;
    const leader = leaderAt(effectMs, spans, all);
    return { index: -1, fault: one.fault, window, anchor: null, leader, isIdle: false, effectMs };
  });
  return { plan, violation, steps, nearest, added, addedSteps, harmMs: intactMs ?? violation.atMs ?? 0 };
}

export function healedMs({ window }: BegunStep): number {
  return (window.healedNs ?? window.endNs) / 1e6;
}

/** The last time at which the node of a wrong read still showed the write that it misses; null: it never did. */
function lastSeenMs(ops: readonly Op[], { operations = [], atMs }: Violation): number | null {
  const indexes = new Set(operations);
  const named = ops.filter(({ index }) => indexes.has(index));
  const write = named.findLast(({ f }) => f !== named.at(-1)?.f);
  const read = named.find(({ index }) => index > (write?.index ?? Infinity));
  if (write === undefined || read === undefined) return null;
  const [written, endNs] = [[write.value].flat().at(-1), Math.min(read.timeNs, (atMs ?? Infinity) * 1e6)];
  const isLikeRead = ({ type, f, key, node }: Op): boolean =>
    type === 'ok' && f === read.f && key === read.key && node === read.node;
  const seen = ops.findLast(
    (op) => op.index > write.index && op.timeNs < endNs && isLikeRead(op) && [op.value].flat().includes(written),
  );
  return seen === undefined ? null : seen.timeNs / 1e6;
}

/** Null: no leader was seen just before, or a fault may have replaced it since. */
function leaderAt(ms: number, spans: readonly LeaderSpan[], steps: readonly BegunStep[]): string | null {
  const span = spans.findLast(({ startMs }) => startMs <= ms);
  if (span === undefined || span.endMs < ms - leaderAgeMsMax) return null;
  const isDisturbed = span.endMs < ms && steps.some((step) => step.effectMs < ms && healedMs(step) > span.endMs);
  return isDisturbed ? null : span.node;
}

import { counted } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { type FaultStep, peersOf, renamedStep } from '#nemesis';
import type { ListedOp } from '#workloads';
import { faultText, twiceAsFast, withoutRaces, withoutWindow, withWindows } from '../lab/edit-plan.ts';
import type { Smaller } from '../lab/search.ts';
import { closedUp, fewerFaults, fewerNodes, type Resize, smallerPlans } from '../lab/smaller-plans.ts';
import type { FailureClues, IssuedOp } from './failure-clues.ts';
import { smallerDense } from './smaller-dense.ts';

type Plans = Iterable<Smaller<RunPlan>>;
type ListedPlan = RunPlan & Readonly<{ operations: readonly ListedOp[] }>;

/** `isListable`: any selection of the workload's operations is a correct use of the system. */
export type SimulationClues = FailureClues & Readonly<{ isListable: boolean; resize: Resize }>;

/** A smaller plan is a different run, so it may miss the failure by chance. */
const otherSeeds = 3;
const listedMax = 2000;
/** A list is cut into at most this many parts. */
const partsMax = 32;
/** Clients go on for this long after their last operation and after the last heal. */
const marginMs = 200;
const intervalMinMs = 1000;

/**
 * Smaller plans for a simulated run of a definition, the most promising first. The faults are reduced while the clients draw their
 * operations, because a fixed list suits only one course of events. Then the plan lists its operations, and loses them one by one.
 */
export function* smallerSimulations(plan: RunPlan, clues: SimulationClues): Plans {
  const { operations, schedule, ratePerSecond: rate } = plan;
  yield* withoutMuted(plan);
  if (plan.races !== undefined) yield { change: 'without thread delays', one: withoutRaces(plan) };
  if (operations !== undefined) return yield* smallerLists({ ...plan, operations }, clues);
  const isDense = plan.schedule.kind === 'dense';
  if (isDense) yield* smallerDense(plan, clues.blamedWindows);
  const suspect = schedule.steps.length > 1 && !isDense ? onlySuspect(plan, clues) : null;
  if (suspect !== null) {
    yield suspect;
    yield* fewerFaults(plan);
    for (let more = 1; more <= otherSeeds; more++) {
      const seed = plan.seed + more;
      yield { change: `${suspect.change}, with seed ${seed}`, one: { ...suspect.one, seed } };
    }
  }
  if (clues.isListable) yield* listsOfViolation(plan, clues);
  if (!isDense) yield* smallerPlans(plan, clues.resize);
  for (const ratePerSecond of rate === 'max' ? [100] : [rate / 8, rate / 2].map(Math.ceil)) {
    if (rate !== 'max' && ratePerSecond >= rate) continue;
    yield { change: `${counted(ratePerSecond, 'operation')} a second`, one: { ...plan, ratePerSecond } };
  }
}

/** The plan of an explanation has muted steps, which still take time and bring writes. */
function* withoutMuted(plan: RunPlan): Plans {
  const cut = plan.schedule.steps.findIndex(({ isCut }) => isCut === true);
  const whole = cut < 0 ? plan : withWindows(plan, plan.schedule.steps.slice(0, cut));
  const muted = whole.schedule.steps.flatMap(({ isMuted }, index) => (isMuted === true ? index : []));
  const change = `without the ${counted(muted.length, 'muted step')}`;
  if (muted.length > 0) yield { change, one: muted.reduceRight(withoutWindow, whole) };
  if (cut >= 0) yield { change: 'without the steps after the end', one: whole };
}

/** The same seed elects the same first leader, so that node takes the role of the one that led when the window began. */
function onlySuspect(plan: RunPlan, { suspect, leaders }: FailureClues): Smaller<RunPlan> | null {
  const step = plan.schedule.steps[suspect];
  if (step === undefined) return null;
  const [one = '', other = ''] = leaders ?? [];
  const moved = !peersOf(plan, one).includes(other)
    ? step
    : renamedStep(step, (node) => (node === one ? other : node === other ? one : node));
  const change = `only window ${suspect + 1} of ${plan.schedule.steps.length}, ${faultText(moved.plan)}`;
  return { change, one: closedUp(plan, [moved]) };
}

/** Plans that list operations of the failing run, at the same times. */
function* listsOfViolation(plan: RunPlan, { issued, warmUpMs }: FailureClues): Plans {
  const blamed = issued.filter(({ isBlamed }) => isBlamed);
  const last = blamed.at(-1);
  const before = last === undefined ? issued : issued.slice(0, issued.indexOf(last) + 1);
  // A client may be unable to connect during the fault.
  const firsts = new Set(blamed.map(({ process }) => issued.find((one) => one.process === process)));
  const keys = new Set(blamed.map(({ op }) => op.key));
  const selections: readonly (readonly [string, readonly IssuedOp[]])[] = [
    ['of the violation', blamed],
    ['of the violation, with the first of each client', issued.filter((one) => one.isBlamed || firsts.has(one))],
    ['on the keys of the violation', before.filter(({ op }) => keys.has(op.key))],
    ['up to the violation', before],
    ['of the run', issued],
  ];
  for (const [which, { length }, operations] of selections.map(
    ([text, ops]) => [text, ops, ops.map(({ op }) => op)] as const,
  )) {
    if (length > listedMax || length >= (plan.operations?.length ?? Number.POSITIVE_INFINITY)) continue;
    yield { change: `only the ${counted(length, 'operation')} ${which}`, one: { ...plan, warmUpMs, operations } };
  }
}

function* smallerLists(plan: ListedPlan, clues: SimulationClues): Plans {
  const { operations } = plan;
  const steps: readonly FaultStep[] = plan.schedule.steps;
  if (steps.length > 0) yield { change: 'without faults', one: withWindows(plan, []) };
  yield* listsOfViolation(plan, clues);
  if (plan.schedule.kind !== 'dense') yield* lessListedTime(plan);
  const { length } = operations;
  for (let size = length <= 4 ? 1 : Math.ceil(length / 2); size * partsMax >= length; size = Math.floor(size / 2)) {
    if (size === 0) break;
    for (let from = 0; from < length; from += size) {
      const which = size === 1 ? `operation ${from + 1}` : `operations ${from + 1} to ${Math.min(length, from + size)}`;
      yield { change: `without ${which} of ${length}`, one: { ...plan, operations: operations.toSpliced(from, size) } };
    }
  }
  for (const smaller of fewerNodes(plan, clues.resize)) {
    if (operations.every(({ node }) => smaller.one.nodes.includes(node))) yield smaller;
  }
  // With fewer operations, a fault may no longer be needed.
  for (const [index, step] of steps.entries()) {
    const named = `${faultText(step.plan)}, with ${counted(length, 'operation')}`;
    yield { change: `without window ${index + 1} of ${steps.length}, ${named}`, one: withoutWindow(plan, index) };
    for (const part of step.plan.on === 'overlap' ? step.plan.parts : []) {
      const one = withWindows(plan, steps.with(index, { ...step, plan: part }));
      yield { change: `${faultText(part)} instead of ${named}`, one };
    }
  }
}

function* lessListedTime(plan: ListedPlan): Plans {
  const { schedule, operations, timeLimitMs, nemesisIntervalMs, warmUpMs = 0 } = plan;
  const ends = schedule.steps.map((step) => step.atMs + step.healAfterMs);
  const endMs = Math.ceil(Math.max(0, ...ends, (operations.at(-1)?.atMs ?? 0) - warmUpMs) / marginMs + 1) * marginMs;
  if (endMs < timeLimitMs) yield { change: `end after ${endMs / 1000} s`, one: { ...plan, timeLimitMs: endMs } };
  if (Math.min(timeLimitMs, nemesisIntervalMs) / 2 < intervalMinMs) return;
  const half = (ms: number): number => Math.round(ms / 2);
  yield {
    change: `${half(timeLimitMs) / 1000} s, with everything twice as fast`,
    one: {
      ...twiceAsFast(plan),
      operations: operations.map((op) => ({ ...op, atMs: Math.min(op.atMs, half(warmUpMs + op.atMs)) })),
    },
  };
}

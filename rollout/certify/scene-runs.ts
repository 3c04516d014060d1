import { type PlayedScene, policy } from '#nemesis';

/**
 * The simulated scenes of a certificate may cost as much as so many starts of a run with its nodes. The other tests get dearer with that
 * start too, so the scenes keep their share of the CPU time.
 */
export const sceneBudgetStarts = 80;

/** The windows of the first runs, which show what a window costs. */
export const firstSceneRuns: readonly number[] = [1, 1];

/** What a simulated run has cost, in system calls, so that it is the same on every machine. `start`: before its first operation. */
export type SceneCost = Readonly<Record<'start' | 'work', number>>;

/** A window on real nodes lasts half a minute. */
const realRuns = [3, 3];
/**
 * Each run pays for a start, but runs can share the cores. Their number does not depend on the machine. A run spends scenes on single rules
 * only after it has played each kind once, and with a leader that takes three windows.
 */
const runsMax = { withLeader: 2, withoutLeader: 4 } as const;
/** The windows of a run that is repeated because there is time left, or too little evidence. */
export const repeatedSceneWindows = { withLeader: 6, withoutLeader: 3 } as const;
/** The start of a node takes time in proportion to the memory that it fills. An interpreter fills about one step. */
const nodeStart = { least: 500, perStep: 6500 } as const;

/** The windows of each run after the first ones, which had these costs; none: they were not simulated. `share`: of the budget. Pure. */
export function laterSceneRuns(costs: readonly SceneCost[], share: number, hasLeader = false): readonly number[] {
  const [first] = costs;
  if (first === undefined) return realRuns;
  const windowCost = costs.reduce((sum, { work }) => sum + work, 0) / costs.length;
  const left = share * sceneBudgetStarts * first.start - firstSceneRuns.length * (first.start + windowCost);
  const runs = Math.max(
    0,
    Math.min(runsMax[hasLeader ? 'withLeader' : 'withoutLeader'], Math.round(left / (first.start + windowCost))),
  );
  const windows = Math.max(runs, Math.round((left - runs * first.start) / windowCost));
  return Array.from({ length: runs }, (_, run) => Math.ceil((windows - run) / runs));
}

/** The share of the budget that costs on these nodes what `share` costs on a small program. Pure. */
export function smallShare([first]: readonly SceneCost[], share: number): number {
  return first === undefined ? share : (share * policy.cost.start) / first.start;
}

/** `startBytes`: the memory that a node fills when it starts. Pure. */
export function sceneCost(
  run: Readonly<Record<'calls' | 'operations' | 'nodes' | 'restarts' | 'startBytes', number>>,
): SceneCost {
  const {
    start,
    operation,
    nodeStart: { stepBytes },
  } = policy.cost;
  const ofNode = nodeStart.least + nodeStart.perStep * Math.round(run.startBytes / stepBytes);
  return { start: start + run.nodes * ofNode, work: run.calls + operation * run.operations + run.restarts * ofNode };
}

export function restartsIn(scenes: readonly PlayedScene[]): number {
  return scenes.flatMap(({ scene, steps }) => [
    ...scene.steps.flatMap((step) => (step.kind === 'kill' || step.kind === 'power' ? step.nodes : [])),
    ...steps.flatMap(({ waves = [] }) => waves.flatMap(({ failed = [] }) => failed)),
  ]).length;
}

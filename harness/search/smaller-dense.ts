import type { FaultStep } from '#nemesis';
import type { RunPlan } from '../plan/run-plan.ts';
import { faultText, withoutWindow, withWindows } from './edit-plan.ts';
import type { Smaller } from './search.ts';

type Plans = Iterable<Smaller<RunPlan>>;

/** An episode alone is a different run, and often fails only with some seeds. Each try is short. */
const seeds = { ofEpisode: 40, ofTwo: 12, ofHalf: 3, ofStep: 4 } as const;

/**
 * Dense plans with fewer faults. First the run ends after the episode that caused the violation, which changes nothing before it. Then that
 * episode runs alone, and then it loses single faults. `blamed`: the places in the schedule of the faults that were the latest when an
 * operation of the violation ended.
 */
export function* smallerDense(plan: RunPlan, blamed: readonly number[]): Plans {
  const { schedule } = plan;
  const count = schedule.length;
  if (count === 0) return;
  const starts = [...schedule.keys()].filter((place) => place === 0 || schedule[place]?.isOpening === true);
  // The effect of an episode may show only in the next one.
  const ends = blamed.flatMap((place) => starts.filter((start) => start > place).slice(0, 2));
  for (const end of new Set([...ends.toSorted((one, other) => one - other), ...halvingEnds(starts)])) {
    yield { change: `only the first ${end} of ${count} faults`, one: withWindows(plan, schedule.slice(0, end)) };
  }
  const tails = [
    [starts.at(-1), seeds.ofEpisode],
    [starts.at(-2), seeds.ofTwo],
    [starts[Math.floor(starts.length / 2)], seeds.ofHalf],
  ] as const;
  for (const [start = 0, tries] of tails) {
    if (start > 0)
      yield* withSeeds(`only the last ${count - start} of ${count} faults`, alone(plan, schedule.slice(start)), tries);
  }
  for (const [place, step] of [...schedule.entries()].toReversed()) {
    const change = `without fault ${place + 1} of ${count}, ${faultText(step.plan)}`;
    yield* withSeeds(change, withoutWindow(plan, place), count === 1 ? 1 : seeds.ofStep);
  }
}

/** The ends of the first half of the episodes, of three quarters, and so on. An alarm or a final read does not tell when the harm was done. */
function halvingEnds(starts: readonly number[]): readonly number[] {
  const ends: number[] = [];
  for (let dropped = starts.length >> 1; dropped > 0; dropped >>= 1) ends.push(starts.at(-dropped) ?? 0);
  return ends;
}

function alone(plan: RunPlan, steps: readonly FaultStep[]): RunPlan {
  const firstMs = steps[0]?.atMs ?? 0;
  return withWindows(
    plan,
    steps.map((step) => ({ ...step, atMs: step.atMs - firstMs })),
  );
}

function* withSeeds(change: string, plan: RunPlan, count: number): Plans {
  yield { change, one: plan };
  for (let seed = plan.seed + 1; seed < plan.seed + count; seed++)
    yield { change: `${change}, with seed ${seed}`, one: { ...plan, seed } };
}

import type { RunPlan } from '#harness/plan';
import { episodeStarts, type FaultStep } from '#nemesis';
import { faultText, withoutWindow, withWindows } from '../lab/edit-plan.ts';
import type { Smaller } from '../lab/search.ts';

type Plans = Iterable<Smaller<RunPlan>>;

/** An episode alone is a different run, and often fails only with some seeds. Each try is short. */
const seeds = { ofEpisode: 40, ofTwo: 12, ofHalf: 3, ofStep: 4 } as const;
/** The start and the final checks of a run take about as long as this many faults. */
const startInFaults = 5;

/**
 * Dense plans with fewer faults. First the run ends after the episode that caused the violation, which changes nothing before it. Then, by
 * turns, its last episodes run alone and it loses single faults. `blamed`: the places in the schedule of the faults that were the latest when an
 * operation of the violation ended.
 */
export function* smallerDense(plan: RunPlan, blamed: readonly number[]): Plans {
  const { schedule } = plan;
  const count = schedule.steps.length;
  if (count === 0) return;
  const starts = episodeStarts(schedule);
  // The effect of an episode may show only in the next one.
  const ends = blamed.flatMap((index) => starts.filter((start) => start > index).slice(0, 2));
  for (const end of new Set([...ends.toSorted((one, other) => one - other), ...halvingEnds(starts)])) {
    yield { change: `only the first ${end} of ${count} faults`, one: withWindows(plan, schedule.steps.slice(0, end)) };
  }
  const tails = [
    [starts.at(-1), seeds.ofEpisode],
    [starts.at(-2), seeds.ofTwo],
    [starts[Math.floor(starts.length / 2)], seeds.ofHalf],
  ] as const;
  const ofTails = tails
    .filter(([start = 0], index) => start > 0 && tails.findIndex(([other]) => other === start) === index)
    .map(([start = 0, tries]) =>
      withSeeds(`only the last ${count - start} of ${count} faults`, alone(plan, schedule.steps.slice(start)), tries),
    );
  yield* takingTurns([...ofTails, withoutEach(plan)]);
}

/** The last faults come first, and with the same seed, because the run stays the same up to the missing one. */
function* withoutEach(plan: RunPlan): Plans {
  const { schedule } = plan;
  for (let more = 0; more < (schedule.steps.length === 1 ? 1 : seeds.ofStep); more++) {
    for (const [index, step] of [...schedule.steps.entries()].toReversed()) {
      const change = `without fault ${index + 1} of ${schedule.steps.length}, ${faultText(step.plan)}`;
      yield withSeed(change, withoutWindow(plan, index), more);
    }
  }
}

/** Gives each way about the same time, because only a try shows which one keeps the failure. */
function* takingTurns(ways: readonly Plans[]): Plans {
  const advance = (plans: Iterator<Smaller<RunPlan>, unknown>, spent: number) => {
    const next = plans.next();
    return next.done === true
      ? []
      : [{ plans, next: next.value, spent: spent + next.value.one.schedule.steps.length + startInFaults }];
  };
  let waiting = ways.flatMap((way) => advance(way[Symbol.iterator](), 0));
  for (;;) {
    const [least, ...others] = waiting.toSorted((one, other) => one.spent - other.spent);
    if (least === undefined) return;
    yield least.next;
    waiting = [...others, ...advance(least.plans, least.spent)];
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
  for (let more = 0; more < count; more++) yield withSeed(change, plan, more);
}

function withSeed(change: string, plan: RunPlan, more: number): Smaller<RunPlan> {
  const seed = plan.seed + more;
  return { change: more === 0 ? change : `${change}, with seed ${seed}`, one: { ...plan, seed } };
}

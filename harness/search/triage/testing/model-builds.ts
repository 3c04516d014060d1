/** Generated pairs of builds whose bugs are known. A run is a list of episodes, and a bug strikes in one of them with some chance. */
import type { Rng } from '#interfaces';

export type ModelBug = Readonly<{
  isNew: boolean;
  /** The episodes that it needs, in this order. */
  trigger: readonly number[];
  chance: number;
  /** It has one of these each time. A crash has a place, and all wrong data is one harm. */
  symptoms: readonly string[];
}>;

/** `shifts`: the episodes in which it may begin to draw other luck than the baseline. It does so with `shiftChance`. */
export type ModelBuild = Readonly<{ bugs: readonly ModelBug[]; shifts: readonly number[]; shiftChance: number }>;

export type ModelPlan = Readonly<{
  episodes: readonly number[];
  seed: number;
}>;

export type ModelFailure = Readonly<{ bug: ModelBug; symptom: string; step: number }>;

/** `partedAt`: the first step in which the change has acted; null: none. */
export type ModelRun = Readonly<{ failure: ModelFailure | null; partedAt: number | null }>;

/**
 * - `harmless`: it may only shift the timing.
 * - `own`, `rare`: it adds a bug with a crash of its own, or with wrong data.
 * - `shared`: it adds a bug with the symptom of an old one, and another trigger.
 * - `easier`: an old bug strikes ten times as often.
 */
export type ChangeSort = 'harmless' | 'own' | 'rare' | 'shared' | 'easier';

export const episodeCount = 16;

/** The baseline has one to three bugs. A third of the changes shift the timing of every run, and a third that of one episode. */
export function modelBuilds(sort: ChangeSort, rng: Rng): Readonly<Record<'now' | 'baseline', ModelBuild>> {
  const episode = (): number => rng.int(0, episodeCount - 1);
  const bug = (name: string, chances: readonly number[]): ModelBug => ({
    isNew: name === 'new',
    trigger: rng.fraction() < 1 / 4 ? [episode(), episode()] : [episode()],
    chance: rng.pick(chances),
    symptoms: rng.pick([[`crash ${name}`], [`crash ${name}`], ['lost'], ['lost', 'garbage']]),
  });
  const anyChance = [0.01, 0.03, 0.1, 0.3, 1];
  const first = bug('first', sort === 'easier' ? [0.03, 0.1] : anyChance);
  const bugs = [first, bug('second', anyChance), bug('third', anyChance)].slice(0, rng.int(1, 3));
  const added = {
    harmless: [],
    own: [bug('new', [0.3, 1])],
    rare: [bug('new', [0.03, 0.1])],
    shared: [{ ...bug('new', [0.1, 0.3, 1]), symptoms: first.symptoms }],
    easier: [{ ...first, isNew: true, chance: first.chance * 10 }],
  }[sort];
  // People change the code that has bugs.
  const near = rng.pick([first.trigger.slice(-1), [episode()]]);
  const shifts = rng.pick([[], near, [...Array(episodeCount).keys()]]);
  const shiftChance = shifts === near ? rng.pick([0.1, 1]) : 1;
  return { baseline: { bugs, shifts: [], shiftChance }, now: { bugs: [...bugs, ...added], shifts, shiftChance } };
}

/** It ends at its first failure. */
export function modelRun({ bugs, shifts, shiftChance }: ModelBuild, { episodes, seed }: ModelPlan): ModelRun {
  let partedAt: number | null = null;
  for (const [step, episode] of episodes.entries()) {
    if (shifts.includes(episode) && fractionOf([seed, step]) < shiftChance) partedAt ??= step;
    for (const [number, bug] of bugs.entries()) {
      const { trigger, chance, symptoms, isNew } = bug;
      if (trigger.some((one, at) => episodes[step - trigger.length + 1 + at] !== one)) continue;
      const luck = fractionOf([seed, step, number, Number(partedAt !== null)]) / chance;
      const symptom = symptoms[Math.floor(luck * symptoms.length)];
      if (symptom !== undefined)
        return { failure: { bug, symptom, step }, partedAt: partedAt ?? (isNew ? step : null) };
    }
  }
  return { failure: null, partedAt };
}

function fractionOf(numbers: readonly number[]): number {
  const mixed = (value: number): number => Math.imul(value ^ (value >>> 16), 0x45d9f3b);
  return (numbers.reduce((hash, number) => mixed(mixed(mixed(hash + number + 1))), 0) >>> 0) / 2 ** 32;
}

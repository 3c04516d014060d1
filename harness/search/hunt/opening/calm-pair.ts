/** Compares one run without faults on both builds. */

import type { Violation } from '#harness/judge';
import { ruleOf } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Trial } from '../../lab/laboratory.ts';
import { isSameViolation } from '../../lab/related-violations.ts';
import { type BothBuilds, violationsIn } from './both-builds.ts';

/** `failure`: a run that only the tested build seems to fail; null: there is none. `first`: the first run of that build. */
export type CalmPair = Readonly<Record<'first' | 'failure', Trial | null>>;

/** An exit or an error has to come again with `needed` of at most `seeds` other seeds. */
const repeats = { needed: 2, seeds: 3 } as const;

/** `old`: the run that the baseline has made of this plan; null: it excuses nothing. */
export async function calmPair(given: RunPlan, old: Trial | null, builds: BothBuilds): Promise<CalmPair> {
  const plan = { ...given, calm: { excused: subjectsIn(old) } };
  const first = await builds.covered(plan);
  const isNew = (one: Violation): boolean => !violationsIn(old).some((other) => isSameViolation(one, other));
  const usual = violationsIn(first).filter((one) => !isDisturbance(one));
  if (usual.some(isNew)) {
    // This failure needs no baseline to show, so a plain run of it can become a test file.
    const { calm: _calm, ...plain } = plan;
    const again = await builds.tested(plain);
    return { first, failure: violationsIn(again).some(isNew) ? again : first };
  }
  const isSuspect = violationsIn(first).some(isDisturbance);
  return { first, failure: isSuspect && (await repeatsOnlyHere(plan, subjectsIn(first), builds)) ? first : null };
}

/** Whether a run has had a violation, an exit or an error. */
export function hasTrouble(trial: Trial | null): boolean {
  return violationsIn(trial).length + subjectsIn(trial).length > 0;
}

async function repeatsOnlyHere(plan: RunPlan, subjects: readonly string[], builds: BothBuilds): Promise<boolean> {
  const isShown = (trial: Trial | null): boolean => subjectsIn(trial).some((subject) => subjects.includes(subject));
  let count = 0;
  for (let done = 0; count < repeats.needed; done++) {
    if (repeats.seeds - done < repeats.needed - count) return false;
    const other = { ...plan, seed: plan.seed + done + 1 };
    const trial = await builds.tested(other);
    // The end of the time clears no suspicion. Triage leaves it undecided.
    if (trial === null) return true;
    if (!isShown(trial)) continue;
    if (isShown(await builds.baseline(other))) return false;
    count += 1;
  }
  return true;
}

function subjectsIn(trial: Trial | null): readonly string[] {
  return trial?.judged?.judgement.facts.disturbances?.map(({ subject }) => subject) ?? [];
}

function isDisturbance({ kind }: Violation): boolean {
  const { id } = ruleOf({ row: kind });
  return id === 'calmExit' || id === 'calmError';
}

import { isSameBefore } from '../lab/run-difference.ts';
import { type Experimenter, OutOfTime } from './experimenter.ts';
import type { Experiments } from './experiments.ts';
import { courseOf, firstTwin, guesses, likelySteps } from './last-step.ts';
import { raceShortcut, shortcut } from './questions.ts';

/** `twin`: the directory of a run that was the same up to the last step before the violation; null: a fresh cluster has failed. */
export type Confirmation = Readonly<{ twin: string | null }>;

/** `mustRepeat`: whether the confirmation also has to show that the system repeats. */
export type ConfirmRequest = Readonly<{ mustRepeat: boolean; unwanted: AbortSignal }>;

/**
 * Confirms a failure by the first experiments of its explanation, which have no breakpoints for coverage. Null: they have not, so only a
 * whole second run can tell why. @throws StoreFull
 */
export async function confirmFailure(
  experiments: Experiments,
  { mustRepeat, unwanted }: ConfirmRequest,
): Promise<Confirmation | null> {
  const { found } = experiments;
  const lab: Experimenter = {
    repeats: async () => true,
    left: () => 0,
    run: (plan, _question, options) => experiments.prepare({ plan, ...options }, unwanted),
  };
  try {
    if (!mustRepeat && (await raceShortcut({ found }, lab)?.begin()) === true) return { twin: null };
    // Without a budget, only the first candidate runs.
    if (!mustRepeat && (await shortcut({ found }, lab)?.findAny()) === true) return { twin: null };
    for (const course of guesses(courseOf(found))) {
      const twin = await experiments.prepare(firstTwin(course), unwanted);
      if (twin.outcome !== 'fails') continue;
      const untilMs = Math.min(...[likelySteps(course).at(-1)?.effectMs, course.signMs].flatMap((ms) => ms ?? []));
      const isSame = await isSameBefore([found.files, twin.files], found.plan.nodes, untilMs);
      return isSame ? { twin: twin.files.directory } : null;
    }
    return null;
  } catch (error) {
    if (error instanceof OutOfTime) return null;
    throw error;
  }
}

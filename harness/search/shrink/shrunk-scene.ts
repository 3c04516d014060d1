import { counted } from '#foundation';
import type { Explained, FailedScene } from '#harness/report';
import type { ShrunkPlan } from './shrink-plan.ts';

/** The result of `shrink` for a run that has failed in the scene `found`. Its explanation has done all the work. Pure. */
export function shrunkScene(
  found: FailedScene,
  explanation: Explained,
  { from, command }: Readonly<Record<'from' | 'command', string>>,
): ShrunkPlan {
  const {
    enough,
    gap,
    runs,
    directories: { result: directory },
  } = explanation;
  const shown = explanation.scene?.shown ?? found;
  const [tries, same] = [enough?.seeds.length ?? 0, enough?.failedSeeds.length ?? 0];
  const sizeOf = ({ played }: FailedScene): string => `a message schedule of ${counted(played.steps.length, 'step')}`;
  return {
    version: 1,
    from,
    fromSentence: found.sentence,
    fromExitWords: found.exitWords,
    before: sizeOf(found),
    after: sizeOf(shown),
    isComplete: gap === null,
    runs,
    // The explanation does not keep how the other runs ended.
    tally: { tries, same, other: 0, valid: 0, unknown: tries - same },
    shrunk: directory === null ? null : { directory, sentence: shown.sentence, command, faults: [] },
    explanation,
  };
}

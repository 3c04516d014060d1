import { inOrder, type Job } from '#foundation';
import type { HuntAttempt, HuntSearch } from '../../lab/search.ts';

/** `number` counts from 1. */
export type HuntStep<Case> = Readonly<{ number: number; one: Case }>;

/** `freshCount`: the number of situations that no earlier run had reached. */
export type HuntedRun<Case, Ended = HuntAttempt> = HuntStep<Case> &
  Omit<Ended, 'reached'> &
  Readonly<{ freshCount: number }>;

export type HuntRequest<Case, Ended> = Readonly<{
  firstSeed: number;
  /** Default: until a run is interrupted. */
  runsMax?: number;
  /** The number of runs at the same time (default: 1). The order in which they end does not change the hunt. */
  atOnce?: number;
  /** Whether it goes on after a failure. It is asked after `onEnd` (default: no). */
  continues?: () => boolean;
  onStart?: (step: HuntStep<Case>) => void;
  /** `fresh`: the situations that it was the first to reach. The next run is taken when its result has resolved. */
  onEnd: (run: HuntedRun<Case, Ended>, fresh: readonly string[]) => unknown;
}>;

/** Draws cases from consecutive seeds, and runs them until one fails. */
export async function huntCases<Case, Ended extends HuntAttempt>(
  search: HuntSearch<Case, Ended>,
  { firstSeed, runsMax = Number.POSITIVE_INFINITY, atOnce = 1, continues, onStart, onEnd }: HuntRequest<Case, Ended>,
): Promise<void> {
  const reached = new Set<string>();
  let isOver = false;
  function* jobs(): Iterator<Job<readonly [HuntStep<Case>, Ended | null]>> {
    for (let number = 1; number <= runsMax; number++) {
      if (isOver) return;
      const step = { number, one: search.draw(firstSeed + number - 1) };
      yield async (unwanted) => {
        onStart?.(step);
        return [step, await search.run(step.one, { number, unwanted })];
      };
    }
  }
  for await (const [step, attempt] of inOrder(jobs(), atOnce)) {
    isOver ||= attempt === null; // a later run may have ended in time
    if (attempt === null) continue;
    const { reached: situations, ...ended } = attempt;
    const fresh = [...new Set(situations)].filter((situation) => !reached.has(situation));
    for (const situation of fresh) reached.add(situation);
    await onEnd({ ...step, ...ended, freshCount: fresh.length }, fresh);
    if (attempt.verdict === 'invalid' && continues?.() !== true) break;
  }
}

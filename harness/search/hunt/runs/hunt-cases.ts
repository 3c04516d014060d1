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
  /** The runs that already have a number (default: 0). */
  earlierRuns?: number;
  /** Default: until a run is interrupted. */
  runsMax?: number;
  /** The number of runs at the same time (default: 1). The order in which they end does not change the hunt. */
  atOnce?: number;
  /** Whether it goes on after a failure. It is asked after `onEnd` (default: no). */
  continues?: () => boolean;
  /** A case that comes before the next seed, and that `runsMax` does not count. Null: none is due now (default: there never is one). */
  added?: () => Case | null;
  onStart?: (step: HuntStep<Case>) => void;
  /** `fresh`: the situations that it was the first to reach. The next run is taken when its result has resolved. */
  onEnd: (run: HuntedRun<Case, Ended>, fresh: readonly string[]) => unknown;
}>;

/** Draws cases from consecutive seeds, and runs them until one fails. */
export async function huntCases<Case, Ended extends HuntAttempt>(
  search: HuntSearch<Case, Ended>,
  {
    firstSeed,
    earlierRuns = 0,
    runsMax = Number.POSITIVE_INFINITY,
    atOnce = 1,
    continues,
    added,
    onStart,
    onEnd,
  }: HuntRequest<Case, Ended>,
): Promise<void> {
  const reached = new Set<string>();
  let isOver = false;
  const takenMax = 2 * atOnce - 1;
  // Each end of a seed draws the next one. So a draw knows the same runs, however many cases are added between them.
  const drawn: Case[] = [];
  const counts = { drawn: 0, ended: 0, taken: earlierRuns };
  const next = (): IteratorResult<Job<readonly [HuntStep<Case>, Ended | null, boolean]>> => {
    if (isOver) return { done: true, value: undefined };
    while (counts.drawn < Math.min(runsMax, counts.ended + takenMax))
      drawn.push(search.draw(firstSeed + counts.drawn++));
    const extra = added?.() ?? null;
    const one = extra ?? drawn.shift();
    if (one === undefined) return { done: true, value: undefined };
    const number = ++counts.taken;
    return {
      value: async (unwanted) => {
        onStart?.({ number, one });
        return [{ number, one }, await search.run(one, { number, unwanted }), extra === null];
      },
    };
  };
  for await (const [step, attempt, isOfSeed] of inOrder({ next }, atOnce, takenMax)) {
    counts.ended += Number(isOfSeed);
    isOver ||= attempt === null; // a later run may have ended in time
    if (attempt === null) continue;
    const { reached: situations, ...ended } = attempt;
    const fresh = [...new Set(situations)].filter((situation) => !reached.has(situation));
    for (const situation of fresh) reached.add(situation);
    await onEnd({ ...step, ...ended, freshCount: fresh.length }, fresh);
    if (attempt.verdict === 'invalid' && continues?.() !== true) break;
  }
}

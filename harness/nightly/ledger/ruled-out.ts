/**
 * When passing runs rule out luck. A bug that stays open is judged again and again, and each time luck gets another chance. So these chances
 * become smaller, and add up to at most 1 in 100 for a bug. Pure.
 */
import { neededRuns } from '#harness/search';
import type { BugTest, Tally } from './bug.ts';

const luckMax = 0.01;

/** Whether the passes are too many for the lowest rate that the hits allow. */
export function hasEnoughPasses({ command, hits, before, beforeThatNight, runs, passes }: Tally): boolean {
  // A test file of the suite is judged like that of a bug.
  const ofFile = { failed: hits, runs: beforeThatNight + 1 + runs, nights: hits };
  if (command.startsWith('retest') && passes >= runsOfTest(ofFile)) return true;
  // The bug may be as old as the ledger, or have come just before its first hit. Then that hit says nothing about its rate.
  const least = Math.min(luck(hits, before + 1 + runs, passes), luck(hits - 1, runs, passes));
  return least <= chance(hits) / 2;
}

/** The runs that a test file has to pass in this night. */
export function runsOfTest({ failed, runs, nights }: Pick<BugTest, 'failed' | 'runs' | 'nights'>): number {
  return neededRuns(failed === 0 ? null : { failed, runs }, chance(nights + 1) / 2);
}

/** For the turns 1, 2, 3 and so on, these are 1/2, 1/6, 1/12 and so on of `luckMax`. */
function chance(turn: number): number {
  return luckMax / (turn * (turn + 1));
}

/** The chance that all hits come before the passes, if nothing has changed (Fisher's exact test). */
function luck(hits: number, runs: number, passes: number): number {
  let product = 1;
  for (let hit = 0; hit < hits; hit++) product *= (runs - hit) / (runs + passes - hit);
  return product;
}

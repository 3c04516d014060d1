/**
 * How often a test file fails. Its runs are not quite those of the explanation from which it is made, and may fail far less often. The
 * rate decides how many runs a fix has to pass, so a rate that is too high lets the bug pass.
 */
import type { Rate } from '../triage/failure-rates.ts';

/** Runs the file with a seed. Null: the run was interrupted. */
type Fails = (seed: number) => Promise<boolean | null>;

/** A rate from more runs is that of a rare failure, and measuring it again would slow the hunt down. Its file has to fail only once. */
const knownRunsMax = 3;
const ownRunsMax = 6;
/** The file of a rare failure gets as many runs as should fail this often. */
const rareFailuresMax = 3;

/** The rate of as many runs as `wanted` has, if they fail at least as often. Null: they do not. The first run that rules it out is the last. */
export async function rateIfAsOften(wanted: Rate, fails: Fails): Promise<Rate | null> {
  if (wanted.runs > knownRunsMax) return null;
  let passed = 0;
  for (let seed = 1; seed <= wanted.runs; seed++) {
    const hasFailed = await fails(seed);
    if (hasFailed === null || (!hasFailed && ++passed > wanted.runs - wanted.failed)) return null;
  }
  return { failed: wanted.runs - passed, runs: wanted.runs };
}

/** The rate of a file that runs until it has failed as many times as `explained`. After an interrupt, both count together. Null: it never failed. */
export async function ownRate(explained: Rate, fails: Fails): Promise<Rate | null> {
  if (explained.runs > knownRunsMax) return rareRate(explained, fails);
  let failed = 0;
  let runs = 0;
  while (failed < explained.failed && runs < ownRunsMax) {
    const hasFailed = await fails(runs + 1);
    if (hasFailed === null) return { failed: explained.failed + failed, runs: explained.runs + runs };
    failed += Number(hasFailed);
    runs++;
  }
  return failed === 0 ? null : { failed, runs };
}

/** The runs of the explanation, together with those of the file up to its first failure. */
async function rareRate({ failed, runs }: Rate, fails: Fails): Promise<Rate> {
  let passed = 0;
  for (; passed * failed < rareFailuresMax * runs; passed++) {
    const hasFailed = await fails(passed + 1);
    if (hasFailed === null) break;
    if (hasFailed) return { failed: failed + 1, runs: runs + passed + 1 };
  }
  return { failed, runs: runs + passed };
}

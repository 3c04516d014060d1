import { readFileSync } from 'node:fs';
import { summarizeNight } from '../classify.ts';
import { emptyLedger } from '../ledger/bug.ts';
import { retriesOf } from '../ledger/retries.ts';
import type { NightRecord, NightSummary } from '../night.ts';
import { performNight } from '../perform-night.ts';
import type { CommandOutcome } from '../subcommand/run-command.ts';
import { type ModelNight, type Score, scoreYear } from './model-year.ts';

/** Records of real runs in Docker: a valid one, a node that crashed at its start, and then runs that were disturbed from outside. */
export const recorded: readonly CommandOutcome[] = readFileSync(new URL('mishaps.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as CommandOutcome);

/** The sum of the scores of several years. */
export async function scoreYears(years: number, hasBugs: boolean, nights = 365): Promise<Score> {
  const scores: Score[] = [];
  for (let seed = 1; seed <= years; seed++)
    scores.push(await scoreYear({ seed, nights, mishaps: recorded.slice(2), hasBugs }, realNights()));
  return scores.reduce(
    (sum, score) =>
      Object.fromEntries(Object.entries(sum).map(([key, count]) => [key, count + score[key as keyof Score]])) as Score,
  );
}

/** Makes nights with the code of the product, and without files. */
function realNights(): (night: ModelNight) => Promise<NightSummary> {
  let ledger = emptyLedger;
  return async ({ suite, startedAt, newSeed, run, learn }) => {
    const records: NightRecord[] = [];
    const retries = retriesOf(ledger.bugs, suite, ({ id }) => id);
    let spentMs = 0;
    await performNight({
      suite,
      done: [],
      retries,
      nowMs: () => spentMs,
      newSeed,
      pause: async (delayMs) => void (spentMs += delayMs),
      run: async (request) => run(request),
      shrink: async (record) => void records.splice(records.indexOf(record), 1, learn(record)),
      record: (record) => {
        spentMs += record.tookMs;
        records.push(record);
      },
      signal: new AbortController().signal,
    });
    const summary = summarizeNight({ suite, records, ledger, retries, startedAt, tookMs: spentMs });
    ledger = { bugs: summary.bugs ?? [], passedRuns: summary.passedRuns ?? {} };
    return summary;
  };
}

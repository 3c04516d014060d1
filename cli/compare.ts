import { existsSync } from 'node:fs';
import { readHistory } from '#checker';
import { type MedianInterval, textTable, UsageError, visibleText } from '#foundation';
import { compareNights, readNight } from '#harness/nightly';
import type { RunResults } from '#harness/report';
import { compareRuns } from '#harness/report';
import { readJson, runFiles } from '#harness/run';

/** Prints two stored runs, or two nights, side by side. */
export async function compareCommand(
  one: string,
  other: string,
  { json }: Readonly<{ json?: boolean }>,
): Promise<number> {
  const nights = [one, other].flatMap((directory) => readNight(directory) ?? []);
  if (nights.length === 1)
    throw new UsageError(`only one of ${one} and ${other} is a finished night; specify two nights or two runs.`);
  if (nights.length === 2) return printNights([one, other], compareNights(nights), json === true);
  const runs = await Promise.all([one, other].map(readRun));
  const [first, second] = runs;
  const figures = compareRuns(first?.ops ?? [], second?.ops ?? []);
  const verdicts = runs.map(({ results }) => results?.verdict ?? 'not judged');
  if (json === true) {
    process.stdout.write(`${JSON.stringify({ version: 1, runs: [one, other], verdicts, figures })}\n`);
    return 0;
  }
  const rows = figures.map(({ name, unit, one: left, other: right, isDifferent }) => [
    name,
    intervalText(left, unit),
    intervalText(right, unit),
    isDifferent ? `${((right.median / left.median - 1) * 100).toFixed(0)} %` : 'no difference',
  ]);
  const table = textTable([['', one, other, 'change'], ['verdict', ...verdicts, ''], ...rows]);
  const note = 'Medians of the per-second values of each run, with their 95 % intervals.';
  process.stdout.write(visibleText(`${[...table, '', note].join('\n')}\n`));
  return 0;
}

function printNights(nights: readonly string[], rows: readonly (readonly string[])[], isJson: boolean): number {
  const text = isJson
    ? JSON.stringify({ version: 1, nights, rows })
    : visibleText(textTable([['', ...nights], ...rows]).join('\n'));
  process.stdout.write(`${text}\n`);
  return 0;
}

/** @throws UsageError */
async function readRun(
  directory: string,
): Promise<Readonly<{ ops: Awaited<ReturnType<typeof readHistory>>['ops']; results: RunResults | undefined }>> {
  const files = runFiles(directory);
  if (!existsSync(files.history))
    throw new UsageError(`${directory} is not a run; specify a directory such as store/latest.`);
  const { ops } = await readHistory(files.history);
  return { ops, results: readJson(files.results) as RunResults | undefined };
}

function intervalText({ median, low, high }: MedianInterval, unit: string): string {
  const digits = median < 10 ? 2 : 0;
  return `${median.toFixed(digits)} ${unit} (${low.toFixed(digits)} to ${high.toFixed(digits)})`;
}

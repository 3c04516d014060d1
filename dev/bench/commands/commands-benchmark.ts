import { existsSync } from 'node:fs';
import { textTableRow } from '#foundation';
import { BenchUsageError, optionValues } from '../options.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import { type CommandRow, commandRows, withoutSize } from './command-rows.ts';
import { type Cost, gnuTime, Workshop } from './workshop.ts';

const factor = 10;
/** Work that is linear in its size stays below this, also on a machine whose speed varies. */
const growthMax = 15;
const widths = [26, 20, 7, 7, 7, 7, 7];

/**
 * Measures each command at a usual size and at ten times that. Returns whether all ended as expected, and none grew worse than linearly.
 * @throws BenchUsageError
 */
export async function benchmarkCommands(argv: readonly string[], print: (line: string) => void): Promise<boolean> {
  const { only } = optionValues(argv, { only: '' });
  const rows = commandRows.filter(({ name }) => name.includes(only));
  if (rows.length === 0)
    throw new BenchUsageError(
      `--only ${only} is in none of these names: ${commandRows.map(({ name }) => name).join('; ')}.`,
    );
  if (!existsSync(gnuTime))
    throw new BenchUsageError(`commands needs GNU time as ${gnuTime} (Debian: apt-get install time).`);
  using folder = temporaryDirectory();
  const workshop = new Workshop(folder.path);
  await workshop.measure(['--version']); // makes the bundles
  print('CPU time with all child processes, and the peak memory of the largest process. x10: at ten times the size.\n');
  print(textTableRow(widths, ['command', 'usual size', 'CPU s', 'x10', 'growth', 'MB', 'x10']));
  let isGood = true;
  for (const row of rows) {
    const usual = await workshop.measure(await row.words(row.size, workshop));
    const large = await workshop.measure(await row.words(factor * row.size, workshop));
    const { line, problems } = commandLine(row, usual, large);
    for (const text of [line, ...problems.map((problem) => `  ${problem}`)]) print(text);
    isGood &&= problems.length === 0;
  }
  if (only === '') for (const [name, reason] of Object.entries(withoutSize)) print(`${name} has no size: ${reason}`);
  return isGood;
}

/** A command that has ended with another status has not done the work, so its figures are left out. */
export function commandLine(
  { name, size, unit, status = 0 }: Omit<CommandRow, 'words'>,
  usual: Cost,
  large: Cost,
): Readonly<{ line: string; problems: readonly string[] }> {
  const failed = [usual, large].filter((cost) => cost.status !== status);
  const shown = (cost: Cost, text: string): string => (failed.includes(cost) ? '-' : text);
  const growth = failed.length === 0 ? large.cpuMs / usual.cpuMs : null;
  return {
    line: textTableRow(widths, [
      name,
      `${size.toLocaleString('en')} ${unit}`,
      ...[usual, large].map((cost) => shown(cost, (cost.cpuMs / 1000).toFixed(1))),
      growth?.toFixed(1) ?? '-',
      ...[usual, large].map((cost) => shown(cost, (cost.peakBytes / 2 ** 20).toFixed(0))),
    ]),
    problems: [
      ...failed.map((cost) => `ended with status ${cost.status} instead of ${status}: ${cost.said}`),
      ...(growth !== null && growth > growthMax ? ['grows worse than linearly'] : []),
    ],
  };
}

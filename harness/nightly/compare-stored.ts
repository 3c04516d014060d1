import { existsSync } from 'node:fs';
import { type Op, readHistory } from '#checker';
import {
  type AnswerPart,
  type MedianInterval,
  oneScreen,
  screenTable,
  textTable,
  toCopy,
  UsageError,
} from '#foundation';
import { partialResults } from '#harness/report';
import { readCosts, runFiles } from '#harness/stored';
import type { RunCosts } from '#interfaces';
import { type ComparedCost, compareCosts } from './compare-costs.ts';
import { compareRuns } from './compare-runs.ts';
import type { NightSummary } from './night.ts';
import { readNight } from './read-night.ts';
import { testedSystems } from './tested-systems.ts';

/** Two nights or two runs side by side. */
export type StoredComparison =
  | Readonly<{ version: 1; nights: readonly string[]; rows: ReturnType<typeof compareNights> }>
  | Readonly<{
      version: 1;
      runs: readonly string[];
      verdicts: readonly string[];
      figures: ReturnType<typeof compareRuns>;
      /** Null: a run has not recorded them, or the environments differ, which count in different ways. */
      costs: readonly ComparedCost[] | null;
    }>;

type StoredFigures = Readonly<{
  ops: readonly Op[];
  verdict: string;
  environment: string | undefined;
  costs: RunCosts | null;
}>;

/** The screen shows at most so many costs, and none with a smaller difference. */
const shownCosts = { most: 6, differenceMin: 1.25 } as const;

/** Compares the two nights, or the two runs, in these directories. @throws UsageError */
export async function compareStored(one: string, other: string): Promise<StoredComparison> {
  const nights = [one, other].flatMap((directory) => readNight(directory) ?? []);
  if (nights.length === 1)
    throw new UsageError(
      `only one of ${one} and ${other} is a finished nightly run; specify two nightly runs or two runs.`,
    );
  if (nights.length === 2) return { version: 1, nights: [one, other], rows: compareNights(nights) };
  const [first, second] = await Promise.all([storedRun(one), storedRun(other)]);
  const verdicts = [first.verdict, second.verdict];
  const isAlike = first.environment === second.environment;
  const costs =
    isAlike && first.costs !== null && second.costs !== null ? compareCosts(first.costs, second.costs) : null;
  return { version: 1, runs: [one, other], verdicts, figures: compareRuns(first.ops, second.ops), costs };
}

/** The comparison as a table. Of two nightly runs it has the verdicts, and the rows in which they differ. */
export function storedComparisonText(compared: StoredComparison): string {
  const [one = '', other = ''] = 'nights' in compared ? compared.nights : compared.runs;
  const names = [toCopy('A', one), toCopy('B', other)];
  if ('nights' in compared) {
    const shown = compared.rows.filter(([, left, right], at) => at === 0 || left !== right);
    // The name of a row may be a long command, so it comes last.
    const table = screenTable(
      [['A', 'B', ''], ...shown.map(([name = '', left = '', right = '']) => [left, right, name])],
      1,
    );
    const same = `Systems, findings and tests that are the same in both: ${compared.rows.length - shown.length}. --json has all rows.`;
    return oneScreen([names, [{ items: table.flat(), itemsMin: 2 }], [{ items: [same] }]]);
  }
  const { verdicts, figures, costs } = compared;
  const rows = figures.map(({ name, unit, one: left, other: right, isDifferent }) => [
    name,
    intervalText(left, unit),
    intervalText(right, unit),
    isDifferent ? `${((right.median / left.median - 1) * 100).toFixed(0)} %` : 'no difference',
  ]);
  const table = textTable([['', 'A', 'B', 'change'], ['verdict', ...verdicts, ''], ...rows]);
  const note = 'Medians of the per-second values of each run, with their 95 % intervals.';
  return oneScreen([names, [{ items: table, itemsMin: 2 }], [{ items: [note] }], [costsPart(costs)]]);
}

function costsPart(costs: readonly ComparedCost[] | null): AnswerPart {
  if (costs === null)
    return { items: ['Costs are not compared. That needs costs.json in both runs, from one environment.'] };
  const different = costs.filter(({ difference }) => difference >= shownCosts.differenceMin);
  if (different.length === 0)
    return { items: [`Costs of nodes and links: ${costs.length} compared, and none differs much.`] };
  const rows = different.map(({ name, one, other }) => [name, one.text, other.text]);
  const items = textTable([['peak costs that differ most', 'A', 'B'], ...rows]);
  return { items, itemsMin: Math.min(items.length, 4), itemsMax: shownCosts.most + 1, hasHeading: true };
}

async function storedRun(directory: string): Promise<StoredFigures> {
  const files = runFiles(directory);
  if (!existsSync(files.history))
    throw new UsageError(`${directory} is not a run; specify a directory such as store/latest.`);
  const { ops } = await readHistory(files.history);
  const { verdict = 'not judged', plan } = partialResults(files);
  return { ops, verdict, environment: plan?.environment, costs: readCosts(files) };
}

function intervalText({ median, low, high }: MedianInterval, unit: string): string {
  const digits = median < 10 ? 2 : 0;
  return `${median.toFixed(digits)} ${unit} (${low.toFixed(digits)} to ${high.toFixed(digits)})`;
}

/** Nights side by side, a column for each: their verdicts, systems and findings, and the verdicts of each command. Pure. */
function compareNights(nights: readonly NightSummary[]): readonly (readonly string[])[] {
  const fingerprints = new Set(nights.flatMap(({ findings }) => findings.map(({ fingerprint }) => fingerprint)));
  const commands = new Set(nights.flatMap(({ records }) => records.map(({ command }) => command)));
  const tested = nights.map(({ records }) => testedSystems(records));
  const systems = new Set(tested.flatMap((versions) => [...versions.keys()]));
  return [
    ['verdict', ...nights.map(({ verdict }) => verdict)],
    ...Array.from(systems, (name) => [`system ${name}`, ...tested.map((each) => each.get(name) ?? 'not recorded')]),
    ...Array.from(fingerprints, (each) => [`finding ${each}`, ...nights.map((night) => findingText(night, each))]),
    ...Array.from(commands, (command) => [command, ...nights.map((night) => verdictsText(night, command))]),
  ];
}

function findingText({ findings }: NightSummary, fingerprint: string): string {
  return findings.find((finding) => finding.fingerprint === fingerprint)?.state ?? '-';
}

function verdictsText({ records }: NightSummary, command: string): string {
  const byVerdict = Map.groupBy(
    records.filter((record) => record.command === command),
    ({ verdict }) => verdict,
  );
  return Array.from(byVerdict, ([verdict, { length }]) => `${length} ${verdict}`).join(', ') || 'not run';
}

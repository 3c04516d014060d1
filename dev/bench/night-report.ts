import { textTableRow } from '#foundation';

/** A sixth of a night. The bytes are the largest that were seen after a command. `referencesMs`: the CPU times of one run in a fresh folder. */
export type Sixth = { runs: number; cpuMs: number; referencesMs: number[]; residentBytes: number; passedBytes: number };

const widths = [5, 6, 15, 13, 12, 10];
const rateShareMin = 0.9;
/** Memory has levelled off if the last sixth needs at most this many times that of the fourth. */
const memoryGrowthMax = 1.1;

/** The lines above those of `sixthLine`. */
export function nightHeading(keepBytes: number): string {
  const columns = textTableRow(widths, ['sixth', 'runs', 'runs per CPU s', 'reference ms', 'resident MB', 'passed MB']);
  return `keep: ${keepBytes / 1e6} MB. The reference is the mean CPU time of one fixed run in a fresh folder.\n${columns}`;
}

/** One row of the table. `number` counts from 1. */
export function sixthLine(number: number, sixth: Sixth): string {
  const { runs, residentBytes, passedBytes } = sixth;
  return textTableRow(widths, [
    String(number),
    String(runs),
    fixed(rateOf(sixth), 3),
    fixed(referenceMs(sixth), 0),
    fixed(residentBytes / 1e6, 1),
    fixed(passedBytes / 1e6, 2),
  ]);
}

/** Whether the costs stayed level. Status 1: they did not; 2: the night was too short to tell. */
export function nightVerdict(
  sixths: readonly Sixth[],
  keepBytes: number,
): Readonly<{ lines: readonly string[]; status: number }> {
  const [, second, , fourth, , last] = sixths;
  if (!second?.runs || !fourth?.runs || !last?.runs)
    return { lines: ['INCONCLUSIVE: a sixth has no runs; give more --minutes.'], status: 2 };
  const share = rateOf(last) / rateOf(second);
  const corrected = (share * referenceMs(last)) / referenceMs(second);
  const growth = last.residentBytes / fourth.residentBytes;
  const percent = (ratio: number): string => `${fixed(100 * ratio, 0)} %`;
  const checks = [
    [
      share >= rateShareMin,
      `runs per CPU second, last sixth against second: ${percent(share)} (at least ${percent(rateShareMin)}); corrected by the reference: ${percent(corrected)}`,
    ],
    [
      growth <= memoryGrowthMax,
      `resident memory, last sixth against fourth: ${percent(growth)} (at most ${percent(memoryGrowthMax)})`,
    ],
    [
      sixths.every(({ passedBytes }) => passedBytes <= keepBytes),
      'the passed runs stay within keep after each command',
    ],
  ] as const;
  return {
    lines: checks.map(([holds, text]) => `${holds ? 'HOLDS' : 'FAILS'}: ${text}`),
    status: checks.every(([holds]) => holds) ? 0 : 1,
  };
}

function rateOf({ runs, cpuMs }: Sixth): number {
  return (1000 * runs) / cpuMs;
}

function referenceMs({ referencesMs }: Sixth): number {
  return referencesMs.reduce((sum, one) => sum + one, 0) / referencesMs.length;
}

function fixed(value: number, digits: number): string {
  return Number.isFinite(value) ? value.toFixed(digits) : '-';
}

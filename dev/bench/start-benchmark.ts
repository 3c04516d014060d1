import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { textTableRow } from '#foundation';

/** A command may take at most this many times as long as `node -e 0`. */
export const startRatioMax = 5;

const root = join(import.meta.dirname, '../..');
const program = join(root, 'bin/ballotproof.mjs');
const history = join(root, 'examples/histories/stale-read.jsonl');

const commands: Readonly<Record<string, readonly string[]>> = {
  'node -e 0': ['-e', '0'],
  'ballotproof --help': [program, '--help'],
  'ballotproof quorum check 5/3/3/4': [program, 'quorum', 'check', '5/3/3/4'],
  'ballotproof check FILE': [program, 'check', history],
};

/** Start-up times of each command in milliseconds, one for each repetition. The first command is the reference. */
export type StartTimes = Readonly<Record<string, readonly number[]>>;

/** Alternates between the commands, so that other load on the machine affects all of them. */
export function measureStarts(repetitions: number): StartTimes {
  const times = Object.fromEntries(Object.keys(commands).map((name): [string, number[]] => [name, []]));
  const warmUps = 2; // fill the compile cache
  for (let repetition = -warmUps; repetition < repetitions; repetition += 1) {
    for (const [name, args] of Object.entries(commands)) {
      const startedMs = performance.now();
      const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
      const tookMs = performance.now() - startedMs;
      if (status === null || status > 1) throw new Error(`${name} failed with status ${status}: ${stderr}`);
      if (repetition >= 0) times[name]?.push(tookMs);
    }
  }
  return times;
}

/** The median times as a table, with their ratios to the first command, and whether all ratios are within the limit. */
export function startReport(times: StartTimes): Readonly<{ lines: readonly string[]; isFast: boolean }> {
  const rows = Object.entries(times).map(([name, ofCommand]) => ({ name, medianMs: median(ofCommand) }));
  const baseMs = rows[0]?.medianMs ?? Number.NaN;
  const widths = [34, 9, 7];
  return {
    lines: [
      textTableRow(widths, ['start of', 'median ms', 'ratio']),
      ...rows.map(({ name, medianMs }) =>
        textTableRow(widths, [name, medianMs.toFixed(0), (medianMs / baseMs).toFixed(1)]),
      ),
    ],
    isFast: rows.every(({ medianMs }) => medianMs / baseMs <= startRatioMax),
  };
}

function median(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)] ?? Number.NaN;
}

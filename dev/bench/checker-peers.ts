import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { opsOfTable } from '#checker';
import { generateRegisters } from '#checker/testing';
import { medianInterval, shellQuoted, textTableRow } from '#foundation';
import type { CheckerBenchOptions } from './checker-benchmark.ts';
import { cellName, type RegisterCell } from './checker-cell.ts';
import { peerCells } from './checker-cells.ts';
import { type CommandRun, runChecker } from './checker-command.ts';
import { BenchUsageError } from './options.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const ownCommand = [process.execPath, join(import.meta.dirname, '../../bin/ballotproof.mjs'), 'check']
  .map(shellQuoted)
  .join(' ');
const widths = [32, 11, 7, 8, 8, 7, 6, 6, 8];

/**
 * Runs `ballotproof check` and the peers by turns on the same files, and prints a row for each history and command.
 * @returns whether all verdicts agree
 * @throws BenchUsageError if no history is chosen, or a peer prints no verdict
 */
export async function compareWithPeers(
  { peers, only, seed, repetitions, limitSeconds }: CheckerBenchOptions,
  print: (line: string) => void,
  run: typeof runChecker = runChecker,
): Promise<boolean> {
  const cells = peerCells.filter((cell) => cellName(cell).includes(only));
  if (cells.length === 0)
    throw new BenchUsageError(`--only ${only} is in none of these names: ${peerCells.map(cellName).join(', ')}.`);
  using directory = temporaryDirectory();
  const file = join(directory.path, 'history.jsonl');
  const commands = [ownCommand, ...peers];
  // Builds the bundles and fills caches.
  writeHistory(file, { ...peerCells[0], operations: 100 }, seed);
  for (const command of commands) await run(command, file, Math.max(limitSeconds, 60));

  for (const line of heading(peers, repetitions)) print(line);
  let agree = true;
  for (const cell of cells) {
    writeHistory(file, cell, seed);
    const runs = commands.map((): CommandRun[] => []);
    for (let turn = 0; turn < repetitions; turn += 1) {
      for (const [place, command] of commands.entries()) runs[place]?.push(await run(command, file, limitSeconds));
    }
    for (const [place, ofCommand] of runs.entries()) print(row(cell, place, ofCommand, runs[0] ?? []));
    const verdicts = new Set(runs.flat().map(({ verdict }) => verdict));
    if (verdicts.has('valid') && verdicts.has('invalid')) {
      agree = false;
      print(`The verdicts differ for ${cellName(cell)}.`);
    }
  }
  if (agree) print('No verdict contradicts another.');
  return agree;
}

function writeHistory(path: string, cell: RegisterCell, seed: number): void {
  const file = openSync(path, 'w');
  try {
    let text = '';
    for (const op of opsOfTable(generateRegisters({ ...cell, seed }))) {
      const { process, type, f, value } = op;
      text += `${JSON.stringify({ process, type, f, key: 'key' in op ? op.key : 0, value })}\n`;
      if (text.length < 2 ** 16) continue;
      writeFileSync(file, text);
      text = '';
    }
    writeFileSync(file, text);
  } finally {
    closeSync(file);
  }
}

function heading(peers: readonly string[], repetitions: number): readonly string[] {
  return [
    `Whole commands by turns, medians of ${repetitions}. C: clients; percent: crashed operations; stale: one read is wrong.`,
    'x: the peer divided by Ballotproof in the same turn; above 1, Ballotproof needs less.',
    ...peers.map((peer, place) => `peer ${place + 1}: ${peer}`),
    '',
    textTableRow(widths, ['history', 'checker', 'verdict', 'wall', 'CPU', 'memory', 'wall x', 'CPU x', 'memory x']),
  ];
}

/** A command that did not always decide has no ratios. */
function row(cell: RegisterCell, place: number, runs: readonly CommandRun[], own: readonly CommandRun[]): string {
  const hasRatios = place > 0 && [...runs, ...own].every(({ verdict }) => verdict !== 'unknown');
  const shown = (measure: Measure, unit: number, digits: number, name: string): string => {
    const values = runs.map((run) => run[measure]);
    return values.some(Number.isNaN) ? '-' : `${(median(values) / unit).toFixed(digits)} ${name}`;
  };
  const ratio = (measure: Measure): string =>
    hasRatios ? median(runs.map((run, turn) => run[measure] / (own[turn]?.[measure] ?? Number.NaN))).toFixed(2) : '';
  return textTableRow(widths, [
    place === 0 ? cellName(cell) : '',
    place === 0 ? 'Ballotproof' : `peer ${place}`,
    [...new Set(runs.map(({ verdict }) => verdict))].join('+'),
    shown('wallMs', 1_000, 2, 's'),
    shown('cpuMs', 1_000, 2, 's'),
    shown('peakBytes', 2 ** 20, 0, 'MB'),
    ratio('wallMs'),
    ratio('cpuMs'),
    ratio('peakBytes'),
  ]);
}

type Measure = Exclude<keyof CommandRun, 'verdict'>;

function median(values: readonly number[]): number {
  return medianInterval(values).median;
}

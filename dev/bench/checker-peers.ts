import { closeSync, copyFileSync, openSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { opsOfTable } from '#checker';
import { generateRegisters } from '#checker/testing';
import { medianInterval, shellQuoted, textTableRow } from '#foundation';
import type { CheckerBenchOptions } from './checker-benchmark.ts';
import { cellName, type RegisterCell } from './checker-cell.ts';
import { type CommandRun, runChecker } from './checker-command.ts';
import { BenchUsageError } from './options.ts';
import { missedGoals } from './peer-goal.ts';
import { fixedCells, type PeerCell, peerGrid } from './peer-grid.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const ownCheckers = [
  { name: 'command', words: [join(import.meta.dirname, '../../bin/ballotproof.mjs'), 'check'] },
  { name: 'library', words: [join(import.meta.dirname, 'check-by-library.mjs')] },
] as const;
const widths = [52, 8, 7, 8, 8, 7, 6, 8, 12];

/**
 * Runs `ballotproof check`, the library and the peers by turns on the same files, and prints a row for each history and checker.
 * Recorded histories are in `folder`.
 * @returns whether all verdicts agree, and whether the command meets the goal of `missedGoals` everywhere
 * @throws BenchUsageError if no history is chosen, or a peer prints no verdict
 */
export async function compareWithPeers(
  { peers, only, seed, repetitions, limitSeconds }: CheckerBenchOptions,
  folder: string,
  print: (line: string) => void,
  run: typeof runChecker = runChecker,
): Promise<Readonly<{ agree: boolean; isFast: boolean }>> {
  const cells = peerGrid(seed, folder).filter((cell) => cellName(cell).includes(only));
  if (cells.length === 0) throw new BenchUsageError(`--only ${only} is in the name of no history of this seed.`);
  using directory = temporaryDirectory();
  // Builds the bundles and fills caches.
  const small = { ...fixedCells[0], operations: 100 };
  const warmUp = historyFile(small, directory.path, folder, seed);
  for (const command of commandsFor(small, peers)) await run(command, warmUp, Math.max(limitSeconds, 60));

  for (const line of heading(peers, repetitions)) print(line);
  let agree = true;
  let missed = 0;
  for (const cell of cells) {
    const file = historyFile(cell, directory.path, folder, seed);
    const commands = commandsFor(cell, peers);
    const runs = commands.map((): CommandRun[] => []);
    for (let turn = 0; turn < repetitions; turn += 1) {
      for (const [place, command] of commands.entries()) {
        if (runs[place]?.[0]?.verdict !== 'unknown') runs[place]?.push(await run(command, file, limitSeconds));
      }
    }
    const medians = runs.map(medianRun);
    const [own = medianRun([])] = medians;
    const misses = medians.map((peer, place) =>
      place < ownCheckers.length ? [] : missedGoals(own, peer, 1_000 * limitSeconds),
    );
    for (const [place, each] of medians.entries()) print(row(cell, place, each, own, misses[place] ?? []));
    if (misses.flat().length > 0) missed += 1;
    const verdicts = new Set(runs.flat().map(({ verdict }) => verdict));
    if (verdicts.has('valid') && verdicts.has('invalid')) {
      agree = false;
      print(`The verdicts differ for ${cellName(cell)}.`);
    }
  }
  print(`The goal is met on ${cells.length - missed} of ${cells.length} histories.`);
  if (agree) print('No verdict contradicts another.');
  return { agree, isFast: missed === 0 };
}

function commandsFor(cell: PeerCell, peers: readonly string[]): readonly string[] {
  const model = cell.kind === 'recorded' ? ['--model', cell.model] : [];
  const own = ownCheckers.map(({ words }) => [process.execPath, ...words, ...model].map(shellQuoted).join(' '));
  return [...own, ...peers];
}

/** The ending of the file tells a peer its format. */
function historyFile(cell: PeerCell, directory: string, folder: string, seed: number): string {
  const file = join(directory, `history${cell.kind === 'recorded' ? extname(cell.file) : '.jsonl'}`);
  if (cell.kind === 'recorded') copyFileSync(join(folder, cell.file), file);
  else writeHistory(file, cell, seed);
  return file;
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
    'x: a checker divided by the command; above 1, the command needs less. The goal: where a peer needs 0.5 s of CPU time,',
    'a third of that time and half of its memory; elsewhere at most 0.3 s more than the peer.',
    ...peers.map((peer, place) => `peer ${place + 1}: ${peer}`),
    '',
    textTableRow(widths, ['history', 'checker', 'verdict', 'wall', 'CPU', 'memory', 'CPU x', 'memory x', 'missed']),
  ];
}

/** A checker that did not always decide has no ratios. */
function row(cell: PeerCell, place: number, run: CommandRun, own: CommandRun, misses: readonly string[]): string {
  const hasRatios = place > 0 && run.verdict !== 'unknown' && own.verdict !== 'unknown';
  const shown = (value: number, digits: number, unit: string): string =>
    Number.isNaN(value) ? '-' : `${value.toFixed(digits)} ${unit}`;
  return textTableRow(widths, [
    place === 0 ? cellName(cell) : '',
    ownCheckers[place]?.name ?? `peer ${place + 1 - ownCheckers.length}`,
    run.verdict,
    shown(run.wallMs / 1_000, 2, 's'),
    shown(run.cpuMs / 1_000, 2, 's'),
    shown(run.peakBytes / 2 ** 20, 0, 'MB'),
    hasRatios ? (run.cpuMs / own.cpuMs).toFixed(2) : '',
    hasRatios ? (run.peakBytes / own.peakBytes).toFixed(2) : '',
    misses.join(', '),
  ]);
}

function medianRun(runs: readonly CommandRun[]): CommandRun {
  const median = (measure: Exclude<keyof CommandRun, 'verdict'>): number =>
    medianInterval(runs.map((run) => run[measure])).median;
  return {
    verdict: runs.some(({ verdict }) => verdict === 'unknown') ? 'unknown' : (runs[0]?.verdict ?? 'unknown'),
    wallMs: median('wallMs'),
    cpuMs: median('cpuMs'),
    peakBytes: median('peakBytes'),
  };
}

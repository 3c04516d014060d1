import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type CheckerCell, cellName } from './checker-cell.ts';
import { checkerCells, recordedCells } from './checker-cells.ts';

export type CheckerBenchOptions = Readonly<{
  /** Measure only cells whose name contains this text. Empty: all. */
  only: string;
  seed: number;
  /** Number of checks of each history. The shortest time counts. */
  repetitions: number;
  /** Time limit of one check. The plain reference gets `plainSeconds`; 0 leaves it out. */
  limitSeconds: number;
  plainSeconds: number;
  /** Shell commands of other checkers. If there are any, whole commands are compared instead, and medians count. */
  peers: readonly string[];
}>;

/** The results of the checker and the plain reference for one history. Times are for checking alone. */
export type CheckerMeasurement = Readonly<{
  cell: CheckerCell;
  verdict: string;
  deciders: readonly string[];
  checkMs: number;
  /** Peak memory of deciders in typed arrays. null: unknown. */
  heldBytes: number | null;
  /** Peak memory of the process, including the history and its generation. */
  residentBytes: number;
  plain: Readonly<{ verdict: string; checkMs: number }> | null;
}>;

/** The task for the process that measures one cell. */
export type CellTask = Readonly<{ cell: CheckerCell; folder: string; options: CheckerBenchOptions }>;

/**
 * Times the checker and the plain reference on each history. Each history runs in a separate process, so that the memory
 * use of one does not affect another. Recorded histories are in `folder`.
 * @throws Error if a process does not answer
 */
export function benchmarkChecker(
  options: CheckerBenchOptions,
  folder: string,
  report: (measurement: CheckerMeasurement) => void,
): void {
  const recorded = recordedCells.filter(({ file }) => folder !== '' && existsSync(join(folder, file)));
  for (const cell of [...recorded, ...checkerCells]) {
    if (cellName(cell).includes(options.only)) report(measuredElsewhere({ cell, folder, options }));
  }
}

function measuredElsewhere(task: CellTask): CheckerMeasurement {
  const program = join(import.meta.dirname, 'measure-cell.ts');
  const { stdout, status } = spawnSync(process.execPath, ['--max-old-space-size=4096', program, JSON.stringify(task)], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status !== 0) throw new Error(`measuring ${cellName(task.cell)} ended with status ${status}`);
  const measurement: CheckerMeasurement = JSON.parse(stdout); // written by measure-cell.ts
  return measurement;
}

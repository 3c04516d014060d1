import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type IsolatedStore, isolatedStoreHistory, type TransactionRow } from '#checker/testing';
import { BenchUsageError, optionValues, wholeNumber } from '../options.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import { type HistoryFormat, writeHistory } from './history-files.ts';
import { type CheckCost, type CostLimits, isolationHeading, isolationRow } from './isolation-report.ts';
import { type UntimedShape, untimedShapes, withFracturedRead } from './untimed-shapes.ts';

/** A history, the level that it is checked against, and the right verdict. */
type Cell = Omit<UntimedShape, 'store' | 'format'> & Readonly<{ store: IsolatedStore; format: HistoryFormat }>;

/** Compares this checkout with `baseCheckout`, which gets `baseCount` transactions with their times. */
type Table = CostLimits &
  Readonly<{ title: string; cells: readonly Cell[]; baseCheckout: string; baseCount: number; turns: number }>;

const root = join(import.meta.dirname, '../../..');

/** The store that makes the histories of each level. */
const stores: Readonly<Record<string, Pick<IsolatedStore, 'level'> & { staleness?: 0 }>> = {
  'read-atomic': { level: 'read-atomic' },
  'update-atomic': { level: 'update-atomic' },
  causal: { level: 'causal' },
  prefix: { level: 'prefix' },
  'parallel-snapshot-isolation': { level: 'parallel-snapshot-isolation' },
  'snapshot-isolation': { level: 'snapshot-isolation' },
  'strong-session-snapshot-isolation': { level: 'snapshot-isolation', staleness: 0 },
  'strong-snapshot-isolation': { level: 'snapshot-isolation', staleness: 0 },
  'repeatable-read': { level: 'serializable' },
  serializable: { level: 'serializable' },
  'strong-session-serializable': { level: 'serializable', staleness: 0 },
  'strict-serializable': { level: 'serializable', staleness: 0 },
};

const comparedLevels = new Set(['serializable', 'snapshot-isolation']);

/** Runs `npm run bench -- isolation`. False: a cost is too high, or a verdict is wrong. @throws BenchUsageError */
export function benchmarkIsolation(argv: readonly string[], print: (line: string) => void): boolean {
  const tables = tablesOf(argv);
  // The command rebuilds `dist` if the sources have changed.
  execFileSync(process.execPath, [join(root, 'bin/ballotproof.mjs'), '--version']);
  using folder = temporaryDirectory();
  const [file, baseFile] = [join(folder.path, 'measured'), join(folder.path, 'base')];
  let isPassed = true;
  for (const table of tables) {
    print(`\n${table.title}\n${isolationHeading}`);
    for (const cell of table.cells) {
      const rows = rowsOf(cell, cell.store.count);
      writeHistory(file, rows, cell.format);
      writeHistory(baseFile, table.baseCount === cell.store.count ? rows : rowsOf(cell, table.baseCount), 'jsonl');
      const turns = Array.from({ length: table.turns }, () => ({
        base: measure(cell, { checkout: table.baseCheckout, file: baseFile }),
        measured: measure(cell, { checkout: root, file }),
      }));
      const row = isolationRow(cell, turns, table);
      print(row.line);
      isPassed &&= row.isPassed;
    }
  }
  return isPassed;
}

function tablesOf(argv: readonly string[]): readonly Table[] {
  const defaults = { count: '100k', clients: '20', keys: '100', staleness: '10', seed: '1' };
  const { against, only, repetitions, ...given } = optionValues(argv, {
    against: '',
    only: '',
    repetitions: '',
    ...defaults,
  });
  const count = wholeNumber('count', given.count, 1_000);
  const load = {
    count,
    clients: wholeNumber('clients', given.clients, 1),
    keys: wholeNumber('keys', given.keys, 1),
    staleness: wholeNumber('staleness', given.staleness, 0),
    seed: wholeNumber('seed', given.seed, 0),
    blindShare: 0.5,
    unknownShare: 0.02,
  };
  const isChosen = ({ name }: Cell): boolean => name.includes(only);
  const cells = cellsOf(load).filter(isChosen);
  const growth: Table = {
    title: `${count} transactions. The base has a tenth of them.`,
    cells,
    baseCheckout: root,
    baseCount: Math.round(count / 10),
    turns: wholeNumber('repetitions', repetitions || '1', 1),
    cpuRatioMax: 15,
    megabytesMax: Infinity,
  };
  const untimed: Table = {
    ...growth,
    title: `${count} transactions without times. The base has their times.`,
    cells: untimedCellsOf(load).filter(isChosen),
    baseCount: count,
    cpuRatioMax: 3,
  };
  const own = [growth, untimed].filter((table) => table.cells.length > 0);
  if (own.length === 0) throw new BenchUsageError(`--only ${only} matches no history.`);
  if (against === '') return own;
  if (!existsSync(libraryOf(against)))
    throw new BenchUsageError(`--against ${against} is not a built checkout of Ballotproof.`);
  const comparison: Table = {
    title: `${count} transactions. The base is ${against}.`,
    cells: cells.filter(({ consistency }) => comparedLevels.has(consistency)),
    baseCheckout: against,
    baseCount: count,
    turns: wholeNumber('repetitions', repetitions || '3', 1),
    cpuRatioMax: 1.5,
    megabytesMax: 500,
  };
  if (comparison.cells.length === 0)
    throw new BenchUsageError(
      `--against compares ${[...comparedLevels].join(' and ')}, and --only ${only} matches neither.`,
    );
  return [comparison, ...own];
}

function cellsOf(load: Omit<IsolatedStore, 'level' | 'workload'>): readonly Cell[] {
  return (['rw-register', 'list-append'] as const).flatMap((workload) =>
    Object.entries(stores).map(([consistency, store]) => ({
      name: `${workload} ${consistency}`,
      consistency,
      format: 'jsonl',
      verdict: 'valid',
      store: { ...load, workload, ...store },
    })),
  );
}

function untimedCellsOf(load: Omit<IsolatedStore, 'level' | 'workload'>): readonly Cell[] {
  return untimedShapes.map((shape) => ({
    ...shape,
    name: `untimed ${shape.name}`,
    store: { ...load, workload: 'rw-register', unknownShare: 0, keepsSessions: true, ...shape.store },
  }));
}

function rowsOf({ store, fracture }: Cell, count: number): readonly TransactionRow[] {
  const rows = isolatedStoreHistory({ ...store, count });
  return fracture === undefined ? rows : withFracturedRead(rows, fracture);
}

function measure(
  { store, consistency }: Cell,
  { checkout, file }: Readonly<{ checkout: string; file: string }>,
): CheckCost {
  const args = [join(import.meta.dirname, 'measure-check.ts'), libraryOf(checkout), file, store.workload, consistency];
  const cost: CheckCost = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
  return cost;
}

function libraryOf(checkout: string): string {
  return resolve(checkout, 'dist/checker/index.js');
}

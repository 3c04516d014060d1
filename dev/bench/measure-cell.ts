import { join } from 'node:path';
import { checkHistory, checkLinearizability, type OperationTable, readTable } from '#checker';
import {
  checkRegistersPlainly,
  generateRegisters,
  longLogHistory,
  plantableAnomalies,
  randomTransactions,
} from '#checker/testing';
import type { CellTask, CheckerMeasurement } from './checker-benchmark.ts';
import type { CheckerCell } from './checker-cell.ts';

type Judged = Pick<CheckerMeasurement, 'verdict' | 'deciders' | 'heldBytes'>;

const memoryLimitBytes = 2 * 2 ** 30;
/** Larger histories are left out for the plain reference, whose memory grows with the square of the size. */
const plainOperationsMax = 10_000;

const now = (): number => performance.now();

async function historyOf(cell: CheckerCell, folder: string, seed: number): Promise<OperationTable> {
  switch (cell.kind) {
    case 'registers':
      return generateRegisters({ ...cell, seed });
    case 'transactions': {
      const { workload, operations, isPlanted } = cell;
      const shape = { processes: 20, operationsMax: 4, liveKeys: 10, writesPerKey: 250 };
      const plant = isPlanted ? plantableAnomalies(workload) : [];
      return randomTransactions({ ...shape, seed, workload, transactions: operations, plant });
    }
    case 'logs':
      return longLogHistory(cell);
    case 'recorded':
      return (await readTable(join(folder, cell.file))).table;
  }
}

function judge(table: OperationTable, cell: CheckerCell, limitSeconds: number): Judged {
  const limits = { now, timeLimitMs: limitSeconds * 1_000, memoryLimitBytes };
  if (cell.kind === 'logs')
    return { verdict: checkHistory(table, { ...limits, model: 'log' }).kind, deciders: ['log'], heldBytes: null };
  if (cell.kind === 'transactions') {
    const { workload, consistency } = cell;
    const { kind } = checkHistory(table, { ...limits, model: workload, consistency });
    return { verdict: kind, deciders: ['isolation'], heldBytes: null };
  }
  const model = cell.kind === 'recorded' ? cell.model : 'register';
  const { kind, deciders, cost } = checkLinearizability(table, model, limits);
  return { verdict: kind, deciders: deciders.map(({ name }) => name), heldBytes: cost.peakBytes };
}

/** Large histories are checked fewer times, since warm-up does not matter for them. */
function repetitionsFor({ size }: OperationTable, asked: number): number {
  return size < 300_000 ? asked : Math.min(asked, 2);
}

function plainly(table: OperationTable, cell: CheckerCell, plainSeconds: number): CheckerMeasurement['plain'] {
  if (plainSeconds === 0 || cell.kind !== 'registers' || cell.operations / cell.keys > plainOperationsMax) return null;
  const startMs = now();
  const verdict = checkRegistersPlainly(table, { now, memoryLimitBytes, timeLimitMs: plainSeconds * 1_000 });
  return { verdict, checkMs: now() - startMs };
}

/** Measures the cell given as argument, and writes the result as one line of JSON. */
async function measure({ cell, folder, options }: CellTask): Promise<CheckerMeasurement> {
  const table = await historyOf(cell, folder, options.seed);
  let checkMs = Infinity;
  let judged = judge(table, cell, options.limitSeconds);
  for (let repetition = 0; repetition < repetitionsFor(table, options.repetitions); repetition++) {
    const startMs = now();
    judged = judge(table, cell, options.limitSeconds);
    checkMs = Math.min(checkMs, now() - startMs);
  }
  const residentBytes = process.resourceUsage().maxRSS * 1_024;
  return { cell, ...judged, checkMs, residentBytes, plain: plainly(table, cell, options.plainSeconds) };
}

const task: CellTask = JSON.parse(process.argv[2] ?? ''); // written by checker-benchmark.ts
console.log(JSON.stringify(await measure(task)));

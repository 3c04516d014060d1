import type { Op, OpType } from '#checker';
import type { Generator, PlannedOp, Rng } from '#interfaces';
import type { WorkloadOptions } from '../workload.ts';

export type DriveOptions = Readonly<{
  processes: number;
  rng: Rng;
  /** Duration of each op. */
  opTimeNs: number;
  /** The result of each op. */
  outcome: (op: PlannedOp) => Readonly<{ type: Exclude<OpType, 'invoke'>; value: unknown }>;
  /** Maximum number of ops, for generators that never end. */
  opsMax: number;
}>;

/** Runs a generator in simulated time and returns its ops in order of their start. For tests of generators. */
export function drive(generator: Generator, options: DriveOptions): PlannedOp[] {
  const { rng, opTimeNs, outcome } = options;
  let free = Array.from({ length: options.processes }, (_, process) => process);
  let running: { op: PlannedOp; endNs: number }[] = [];
  let nowNs = 0;
  let index = 0;
  const ops: PlannedOp[] = [];
  const tell = (op: PlannedOp, type: OpType, value: unknown): void => {
    const { process, f, key } = op;
    const event: Op = { index: index++, process, type, f, ...(key !== undefined && { key }), value, timeNs: nowNs };
    generator = generator.update(event, { nowNs, free, rng });
  };
  while (ops.length < options.opsMax) {
    const next = generator.next({ nowNs, free, rng });
    if (next.kind === 'done') break;
    generator = next.generator;
    if (next.kind === 'op') {
      const { op } = next;
      ops.push({ ...op, atNs: nowNs });
      free = free.filter((process) => process !== op.process);
      running.push({ op, endNs: nowNs + opTimeNs });
      tell(op, 'invoke', op.value);
      continue;
    }
    const wakeNs = Math.min(next.untilNs ?? Infinity, ...running.map(({ endNs }) => endNs));
    if (wakeNs === Infinity) throw new Error('the generator is waiting, but nothing is pending');
    nowNs = wakeNs;
    const ended = running.filter(({ endNs }) => endNs <= nowNs);
    running = running.filter(({ endNs }) => endNs > nowNs);
    for (const { op } of ended) {
      free = [...free, op.process];
      const { type, value } = outcome(op);
      tell(op, type, value);
    }
  }
  return ops;
}

/** Options for the generator of a workload in a test. */
export const usualOptions: WorkloadOptions = {
  nodes: ['n1', 'n2', 'n3'],
  register: { keysInUse: 2, opsPerKey: 300, values: 'unique' },
  append: { keysInUse: 10, appendsPerKey: 128, microsMax: 4 },
};

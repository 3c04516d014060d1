import type { CheckerCell, RecordedCell, RegisterCell } from './checker-cell.ts';

const unique = { kind: 'registers', keys: 1, values: 'unique', hasStaleRead: false } as const;
const transactions = { kind: 'transactions', isPlanted: false, consistency: 'strict-serializable' } as const;
const fiveValues = { ...unique, values: 5 } as const;

/** The histories of the table. Each block goes from easy to hard. */
export const checkerCells: readonly CheckerCell[] = [
  ...grid([5, 10, 20, 30, 50], [1_000, 10_000], [0, 1, 5]).map((cell) => ({ ...unique, ...cell })),
  ...grid([5, 50], [100_000, 1_000_000], [0, 5]).map((cell) => ({ ...unique, ...cell })),
  ...grid([5, 10, 20, 50], [1_000, 10_000], [0, 1]).map((cell) => ({ ...unique, ...cell, hasStaleRead: true })),
  ...grid([5, 50], [1_000_000], [0, 1]).map((cell) => ({ ...unique, ...cell, hasStaleRead: true })),
  ...grid([5, 10, 20, 30, 50], [1_000, 10_000], [0, 0.1, 1, 5]).map((cell) => ({ ...fiveValues, ...cell })),
  // Some of these stay legal: with five values, a stale read may be unnoticeable.
  ...grid([20, 30], [1_000, 10_000], [0, 1]).map((cell) => ({ ...fiveValues, ...cell, hasStaleRead: true })),
  ...grid([10, 50], [1_000_000], [0, 1]).map((cell) => ({ ...unique, ...cell, keys: 100 })),
  ...grid([10], [1_000_000], [0, 1]).map((cell) => ({ ...fiveValues, ...cell, keys: 100 })),
  ...(['list-append', 'rw-register'] as const).flatMap((workload) => [
    ...[1_000, 10_000, 100_000, 1_000_000].map((operations) => ({ ...transactions, workload, operations })),
    { ...transactions, workload, operations: 1_000_000, isPlanted: true },
    { ...transactions, workload, operations: 1_000_000, isPlanted: true, consistency: 'serializable' },
    { ...transactions, workload, operations: 1_000_000, isPlanted: true, consistency: 'strong-session-serializable' },
  ]),
  ...[1_000, 1_000_000].flatMap((opsEach) =>
    [false, true].map((hasLoss) => ({ kind: 'logs' as const, operations: 1_000_000, opsEach, hasLoss })),
  ),
];

/** Logs of Porcupine's collection that take Porcupine a millisecond or more, if they are in the folder. */
export const recordedCells: readonly RecordedCell[] = [
  ...['002', '007', '040', '057', '075', '080', '099'].map((number) => `porcupine/jepsen/etcd_${number}.log`),
  ...['c10-ok', 'c10-bad', 'c50-ok', 'c50-bad'].map((name) => `porcupine/kv/${name}.txt`),
].map((file) => ({ kind: 'recorded', file, model: file.includes('/kv/') ? 'key-value' : 'etcd-cas' }));

function grid(
  clients: readonly number[],
  operations: readonly number[],
  crashPercents: readonly number[],
): readonly Readonly<Pick<RegisterCell, 'clients' | 'operations' | 'crashPercent'>>[] {
  return operations.flatMap((operationCount) =>
    crashPercents.flatMap((crashPercent) =>
      clients.map((clientCount) => ({ clients: clientCount, operations: operationCount, crashPercent })),
    ),
  );
}

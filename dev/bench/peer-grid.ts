import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { seededRng } from '#foundation';
import type { RecordedCell, RegisterCell } from './checker-cell.ts';

/** A history that other checkers can read too. */
export type PeerCell = RegisterCell | RecordedCell;

const plain = {
  kind: 'registers',
  keys: 1,
  values: 'unique',
  clients: 10,
  crashPercent: 0,
  hasStaleRead: false,
} as const;
const million = { ...plain, operations: 1_000_000, keys: 100 } as const;

/** The first one is invalid, to notice a peer that accepts everything. */
export const fixedCells: readonly [RegisterCell, ...RegisterCell[]] = [
  { ...plain, operations: 1_000, hasStaleRead: true },
  { ...plain, operations: 1_000, clients: 20 },
  { ...plain, operations: 10_000, values: 5 },
  { ...plain, operations: 200_000, keys: 1_000, crashPercent: 2 },
  million,
  { ...million, values: 5 },
  { ...million, keys: 250_000 },
  { ...million, hasStaleRead: true },
];

const drawnCount = 24;
/** The memory of Porcupine grows with the square of the operations of a key. */
const operationsPerKeyMax = 30_000;

/** The fixed histories, others whose shapes are drawn from `seed`, and Porcupine's own test data if `folder` has it. */
export function peerGrid(seed: number, folder: string): readonly PeerCell[] {
  const rng = seededRng(seed);
  const oneOf = <Value>(first: Value, ...others: Value[]): Value => others[rng.int(0, others.length)] ?? first;
  const drawn = Array.from({ length: drawnCount }, (): RegisterCell => {
    const operations = oneOf(1_000, 3_000, 10_000, 30_000, 100_000, 300_000);
    return {
      kind: 'registers',
      operations,
      keys: Math.max(oneOf(1, 1, 10, 100, 1_000, operations / 4), Math.ceil(operations / operationsPerKeyMax)),
      clients: oneOf(3, 5, 10, 20, 50),
      values: oneOf<RegisterCell['values']>('unique', 'unique', 2, 5, 100),
      crashPercent: oneOf(0, 0, 0.1, 2, 10),
      hasStaleRead: oneOf(false, true),
      stalePercent: oneOf(1, 50, 99),
    };
  });
  return [...fixedCells, ...drawn, ...recorded(folder, 'kv', 'key-value'), ...recorded(folder, 'jepsen', 'etcd-cas')];
}

function recorded(folder: string, collection: string, model: string): readonly RecordedCell[] {
  const path = join(folder, 'porcupine', collection);
  if (folder === '' || !existsSync(path)) return [];
  // One of the logs is empty, and Ballotproof refuses an empty file.
  return readdirSync(path)
    .filter((name) => statSync(join(path, name)).size > 0)
    .map((name) => ({ kind: 'recorded', file: `porcupine/${collection}/${name}`, model }));
}

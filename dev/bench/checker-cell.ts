import type { TransactionWorkload } from '#checker';
import type { LogShape } from '#checker/testing';

/** A history for timing the checker: generated from a seed, or recorded in a file. */
export type CheckerCell = RegisterCell | TransactionCell | LogCell | RecordedCell;

export type RegisterCell = Readonly<{
  kind: 'registers';
  keys: number;
  values: 'unique' | number;
  clients: number;
  operations: number;
  crashPercent: number;
  hasStaleRead: boolean;
  stalePercent?: number;
}>;

/** A history of transactions: 20 processes, 1 to 4 micro-operations, 10 live keys, 250 writes a key. */
export type TransactionCell = Readonly<{
  kind: 'transactions';
  workload: TransactionWorkload;
  operations: number;
  /** Whether it contains one anomaly of each kind. */
  isPlanted: boolean;
  /** The consistency model to check. */
  consistency: string;
}>;

type LogCell = LogShape & Readonly<{ kind: 'logs' }>;

/** A recorded history. It is skipped if its collection is not installed. */
export type RecordedCell = Readonly<{
  kind: 'recorded';
  /** Relative to the folder of the collections. */
  file: string;
  model: string;
}>;

/**
 * The name of a cell. For registers: keys, values, clients, operations, percentage of crashed operations, and whether
 * it has a stale read.
 */
export function cellName(cell: CheckerCell): string {
  switch (cell.kind) {
    case 'registers': {
      const { keys, values, clients, operations, crashPercent, hasStaleRead, stalePercent } = cell;
      const words = [
        `${keys} ${keys === 1 ? 'key' : 'keys'}`,
        values === 'unique' ? 'unique' : `${values} values`,
        `C=${clients}`,
        thousands(operations),
        `${crashPercent}%`,
      ];
      const stale = stalePercent === undefined ? 'stale' : `stale at ${stalePercent}%`;
      return words.concat(hasStaleRead ? [stale] : []).join(' ');
    }
    case 'transactions': {
      const { workload, operations, isPlanted, consistency } = cell;
      const isDefault = consistency === 'strict-serializable';
      const words = [
        workload,
        thousands(operations),
        ...(isPlanted ? ['planted'] : []),
        ...(isDefault ? [] : [consistency]),
      ];
      return words.join(' ');
    }
    case 'logs':
      return `log ${thousands(cell.operations)}, ${thousands(cell.opsEach)} a key${cell.hasLoss ? ' lost' : ''}`;
    case 'recorded':
      return cell.file.split('/').slice(-2).join('/');
  }
}

function thousands(operations: number): string {
  return operations < 1_000_000 ? `${operations / 1_000}k` : `${operations / 1_000_000}M`;
}

import type { OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { objectName, onNode } from '../naming/words.ts';
import type { Log } from './log-history.ts';

/**
 * The codes of the anomalies and their names. One bug often causes several, so the most direct ones come first. `skipped-once` is
 * reported as `skipped`: no later poll has returned the message, so it may also be lost.
 */
const names = {
  'offset-conflict': 'Two messages at one offset',
  'failed-send': 'Message of a failed send',
  duplicate: 'Duplicate message',
  reordered: 'Reordered messages',
  'below-start': 'Message below the start',
  skipped: 'Skipped message',
  lost: 'Lost message',
  'skipped-once': 'Skipped message',
  unseen: 'Unseen message',
  'commit-regression': 'Committed offset went back',
  'unsent-commit': 'Committed offset from nowhere',
  unsent: 'Message from nowhere',
} as const;

type Kind = keyof typeof names;

/** `rows`: the operations that show it, the one at fault first. `how` continues "in log0, ". */
export type Example = Readonly<{ rows: readonly number[]; how: string }>;

/** The first anomaly with a code, and their number. */
export type LogAnomaly = Readonly<{
  code: string;
  count: number;
  key: Log['key'];
  sentence: string;
  rows: readonly number[];
}>;

/** Counts the anomalies of a history, and describes the first of each kind. */
export class LogFindings {
  readonly table: OperationTable;
  readonly #found = new Map<string, { first: Omit<LogAnomaly, 'code' | 'count'>; count: number }>();

  constructor(table: OperationTable) {
    this.table = table;
  }

  get anomalies(): readonly LogAnomaly[] {
    const all = Object.keys(names).flatMap((kind) => {
      const found = this.#found.get(kind);
      return found === undefined ? [] : { ...found.first, code: kind.replace('-once', ''), count: found.count };
    });
    return [...Map.groupBy(all, ({ code }) => code).values()].map((same) =>
      same.reduce((first, { count }) => ({ ...first, count: first.count + count })),
    );
  }

  add(kind: Kind, { key }: Log, describe: () => Example): void {
    const known = this.#found.get(kind);
    if (known !== undefined) {
      known.count += 1;
      return;
    }
    const { rows, how } = describe();
    const place = key === null ? '' : `in ${objectName(key, 'log')}, `;
    const sentence = `${names[kind]}${this.on(rows[0] ?? 0)}: ${place}${how}.`;
    this.#found.set(kind, { first: { key, sentence, rows: [...new Set(rows)] }, count: 1 });
  }

  /** ` on n1`; empty if the history has no nodes. */
  on(row: number): string {
    return onNode(operationOfRow(this.table, row));
  }

  /** Whether one operation ended before the other began. */
  precedes(row: number, other: number): boolean {
    return (this.table.ret[row] ?? Infinity) < (this.table.call[other] ?? 0);
  }
}

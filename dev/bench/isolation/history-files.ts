import { writeFileSync } from 'node:fs';
import type { TransactionRow } from '#checker/testing';

/** `jsonl` has the real-time order. The others only have that of each session, and hold no transaction of unknown outcome. */
export type HistoryFormat = 'jsonl' | 'sessions' | 'plume';

/** Writes transactions that are in the order of their calls. */
export function writeHistory(file: string, rows: readonly TransactionRow[], format: HistoryFormat): void {
  writeFileSync(file, `${texts[format](rows)}\n`);
}

const texts: Readonly<Record<HistoryFormat, (rows: readonly TransactionRow[]) => string>> = {
  jsonl: (rows) =>
    rows
      .flatMap(({ process, type, value, call = 0, ret = 0 }) => [
        { at: call, process, type: 'invoke', value: value.map(([f, key, own]) => [f, key, f === 'r' ? null : own]) },
        { at: ret, process, type, value },
      ])
      .sort((one, other) => one.at - other.at)
      .map(({ process, type, value }) => JSON.stringify({ process, type, f: 'txn', value }))
      .join('\n'),
  sessions: (rows) => {
    // This format has no empty register, so one more session writes the first values.
    const keys = new Set(rows.flatMap(({ value }) => value.map(([, key]) => key)));
    const first = [...keys].map((key) => `w ${Number(key)} 0`).join('\n');
    const textOf = ({ value }: TransactionRow): string =>
      value.map(([f, key, seen]) => `${f} ${Number(key)} ${Number(seen)}`).join('\n');
    return [first, ...sessionsOf(rows).map((session) => session.map(textOf).join('\n-----\n'))].join('\n=====\n');
  },
  plume: (rows) =>
    sessionsOf(rows)
      .flat()
      .flatMap(({ process, value }, id) =>
        value.map(([f, key, seen]) => `${f}(${Number(key)},${Number(seen)},${process},${id})`),
      )
      .join('\n'),
};

function sessionsOf(rows: readonly TransactionRow[]): readonly (readonly TransactionRow[])[] {
  return [...Map.groupBy(rows, ({ process }) => process)].sort(([one], [other]) => one - other).map(([, own]) => own);
}

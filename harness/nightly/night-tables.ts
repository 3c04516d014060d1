/** What the page and the Markdown summary of a night both list. */
import { knownEntryLine } from '#harness/judge';
import type { NightRecord, NightSummary } from './night.ts';
import { pageOf } from './night-words.ts';

/** `pages`: those of its runs, the latest last. */
type TestRow = Readonly<{ kind: string; command: string; verdicts: string; tookMs: number; pages: readonly string[] }>;

/** A row for each command, with the verdicts of its runs. */
export function testRows(records: readonly NightRecord[]): readonly TestRow[] {
  return [...Map.groupBy(records, ({ kind, command }) => `${kind} ${command}`).values()].map((all) => ({
    kind: all[0]?.kind.replace('control', 'canary') ?? '',
    command: all[0]?.command ?? '',
    verdicts: [...Map.groupBy(all, ({ verdict }) => verdict)]
      .map(([verdict, some]) => `${some.length} ${verdict}`)
      .join(', '),
    tookMs: all.reduce((sum, { tookMs }) => sum + tookMs, 0),
    pages: all.flatMap((record) => record.page ?? pageOf(record) ?? []),
  }));
}

/** The entries can be pasted into a suite. */
export function warningLines(warnings: NightSummary['warnings'] = []): readonly string[] {
  return warnings.flatMap(({ fingerprint, covered }) => [
    `Warning: the known entry ${fingerprint} is too wide, and can hide a new bug. It has covered these findings. Replace it by those that you know:`,
    ...covered.map((one) => `  ${knownEntryLine(one, one.sentence)}`),
  ]);
}

export function minuteOf(isoTime: string): string {
  return isoTime.replace('T', ' ').slice(0, 16);
}

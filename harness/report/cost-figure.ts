import { sum } from '#foundation';
import type { CostKind, CostSeries } from '#interfaces';
import { isLevel } from '#simulator';

/** A series in words. `peak`: its highest level, or its highest count per second; null: it was never read. */
export type CostFigure = Readonly<{ title: string; place: string; peak: number | null; peakText: string }>;

const titles: Readonly<Record<CostKind, string>> = {
  dials: 'dials',
  packets: 'packets',
  failedCalls: 'failed system calls',
  bytesWritten: 'bytes written',
  memory: 'memory',
  openFiles: 'open files',
};
const byteUnits = ['B', 'KiB', 'MiB', 'GiB'] as const;

/** Describes a series whose steps take `stepMs`. A count is averaged over `spanMs`, which is a multiple of that. */
export function costFigure(
  { kind, node, peer, values }: CostSeries,
  stepMs: number,
  spanMs: number = stepMs,
): CostFigure {
  const count = Math.max(1, Math.round(spanMs / stepMs));
  const spans = Array.from({ length: Math.ceil(values.length / count) }, (_, at) =>
    values.slice(at * count, (at + 1) * count).filter((value) => value !== null),
  ).filter(({ length }) => length > 0);
  const amounts = spans.map((span) => (isLevel(kind) ? Math.max(...span) : (1000 * sum(span)) / spanMs));
  const peak = amounts.length === 0 ? null : amounts.reduce((most, amount) => Math.max(most, amount));
  const place = peer === undefined ? node : `${node} to ${peer}`;
  return { title: titles[kind], place, peak, peakText: peak === null ? 'unknown' : amountText(kind, peak) };
}

function amountText(kind: CostKind, amount: number): string {
  const isBytes = kind === 'memory' || kind === 'bytesWritten';
  const power = isBytes ? Math.min(byteUnits.length - 1, Math.floor(Math.log2(Math.max(1, amount)) / 10)) : 0;
  const scaled = amount / 1024 ** power;
  const number = Number(scaled.toFixed(scaled < 10 ? 1 : 0));
  return `${number}${isBytes ? ` ${byteUnits[power]}` : ''}${isLevel(kind) ? '' : '/s'}`;
}

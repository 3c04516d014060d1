import type { Lane, PageWindow } from './page-data.ts';

// The labels of the bars in charts over time. The script of a run's page includes this file, so it imports only types.

/** A label, and the bars that it names: the one at which it begins, and those that are too close for labels of their own. */
export type BarLabel<Bar> = Readonly<{ text: string; leftPx: number; bars: readonly Bar[] }>;

/** The part of the run that a chart shows, and its measures in pixels. */
export type Scale = Readonly<{ fromMs: number; toMs: number; xOf(ms: number): number; widthOf(text: string): number }>;

const marginPx = 3;

/** For the bars of one lane. The lane of the leader has periods, and the others have faults. */
export function laneLabels(bars: readonly Lane[], noun: 'faults' | 'periods', scale: Scale): readonly BarLabel<Lane>[] {
  const shortText = ({ fault, text, isGap }: Lane): string => fault?.kind ?? text.split(isGap ? ' (' : ' ')[0] ?? '';
  return barLabels(bars, scale, (some, isApart) => {
    const listed = (textOf: (bar: Lane) => string): string =>
      Array.from(Map.groupBy(some, textOf), ([text, { length }]) => (length === 1 ? text : `${text} ×${length}`)).join(
        ', ',
      );
    const faults = some.flatMap(({ fault }) => fault ?? []);
    return [
      listed(({ text }) => text),
      listed(shortText),
      ...(some.length > 2 ? [`${some.length} ${noun}`] : []),
      ...(isApart && faults.length > 0 ? [numbersText(faults)] : []),
    ];
  });
}

/** The table of fault windows has the same numbers. */
export function windowLabels(windows: readonly PageWindow[], scale: Scale): readonly BarLabel<PageWindow>[] {
  return barLabels(windows, scale, (some, isApart) => {
    const numbers = numbersText(some);
    const words = some.length > 1 ? [`faults ${numbers}`] : [`fault ${numbers}: ${some[0]?.text}`, `fault ${numbers}`];
    return isApart ? [...words, numbers] : words;
  });
}

function numbersText(faults: readonly Readonly<{ number: number }>[]): string {
  const numbers = faults.map(({ number }) => number);
  return [...new Set([Math.min(...numbers), Math.max(...numbers)])].join('–');
}

/**
 * Each bar in view gets a label, and no labels overlap. `textsOf` gives the possible labels of neighbouring bars, the best first. `isApart`:
 * the next bar is clearly apart from them, so a terse label of their own is better than one that they share with it.
 */
export function barLabels<Bar extends Readonly<{ startMs: number; endMs: number }>>(
  all: readonly Bar[],
  scale: Scale,
  textsOf: (bars: readonly Bar[], isApart: boolean) => readonly string[],
): readonly BarLabel<Bar>[] {
  const { fromMs, toMs } = scale;
  const inView = all.filter(({ startMs, endMs }) => startMs <= toMs && endMs >= fromMs);
  const sorted = inView.sort((one, other) => one.startMs - other.startMs);
  const leftOf = (bar: Bar | undefined): number => scale.xOf(Math.max(fromMs, bar?.startMs ?? toMs)) + marginPx;
  const widthOf = (text: string): number => scale.widthOf(text) + 2 * marginPx;
  const labels: BarLabel<Bar>[] = [];
  let waiting: Bar[] = [];
  for (const [at, bar] of sorted.entries()) {
    waiting.push(bar);
    const [leftPx, nextPx] = [leftOf(waiting[0]), leftOf(sorted[at + 1])];
    const isApart = waiting.every(({ endMs }) => scale.xOf(endMs) + 3 * marginPx < nextPx);
    const text = textsOf(waiting, isApart).find((one) => leftPx + widthOf(one) <= nextPx);
    if (text === undefined) continue;
    labels.push({ text, leftPx, bars: waiting });
    waiting = [];
  }
  // The last bars may be too near to the edge. Their label ends there, and takes in those that it would cover.
  while (waiting.length > 0) {
    const text = textsOf(waiting, true).reduce((best, one) => (widthOf(one) < widthOf(best) ? one : best));
    const leftPx = Math.min(leftOf(waiting[0]), leftOf(undefined) - widthOf(text));
    const before = labels.at(-1);
    if (before === undefined || before.leftPx + widthOf(before.text) <= leftPx)
      return [...labels, { text, leftPx, bars: waiting }];
    waiting = [...(labels.pop()?.bars ?? []), ...waiting];
  }
  return labels;
}

/** A picture cannot measure its texts. Most fonts are narrower than this. */
export function estimatedWidthPx(text: string): number {
  return 7 * text.length;
}

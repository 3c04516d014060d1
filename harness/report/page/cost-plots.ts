import { type Content, markup } from '#foundation';
import type { CostSeries, RunCosts } from '#interfaces';
import { isLevel } from '#simulator';
import { costFigure } from '../cost-figure.ts';
import type { PageData } from './page-data.ts';

/** The highest lines of a plot have a colour and a name. A few more are grey, and show what is usual. */
const lines = { named: 3, most: 6 } as const;
/** The highest value of a plot is drawn at 0, and zero at this height. */
const height = 100;

/**
 * A small plot for each kind of cost, behind which the fault windows show. A series that stays the same after the start of the nodes is not
 * drawn. One unit of a plot's width is a millisecond, so the page's script zooms by setting its `viewBox`.
 */
export function costPlots(costs: RunCosts | null, { endMs, windows }: Pick<PageData, 'endMs' | 'windows'>): Content {
  if (costs === null) return null;
  const { stepMs, series } = costs;
  const shown = series.map((one) => ({ ...one, values: one.values.slice(0, Math.ceil(endMs / stepMs)) }));
  const changing = shown.filter(({ values }) => new Set(values.slice(1).filter((value) => value !== null)).size > 1);
  const bands = windows.map((window) => `M${window.startMs} 0H${window.endMs}V${height}H${window.startMs}`).join('');
  const byKind = [...Map.groupBy(changing, ({ kind }) => kind)].toSorted(([one], [other]) => (one < other ? -1 : 1));
  return byKind.map(([, ofKind]) => {
    const ranked = ofKind
      .map((one) => ({ series: one, ...costFigure(one, stepMs) }))
      .toSorted((one, other) => (other.peak ?? 0) - (one.peak ?? 0));
    const top = ranked[0]?.series.values.reduce<number>((most, value) => Math.max(most, value ?? 0), 1) ?? 1;
    const paths = ranked
      .slice(0, lines.most)
      .map(
        ({ series: one, place, peakText }, rank) =>
          markup`<path class="line rank-${rank}" d="${pathOf(one, { stepMs, top })}"><title>${place}: up to ${peakText}</title></path>`,
      );
    const names = ranked
      .slice(0, lines.named)
      .map(({ place, peakText }, rank) => markup` <span class="rank-${rank}">${place}: ${peakText}</span>`);
    const more = ranked.length > lines.named && markup` <span>${ranked.length - lines.named} more, none higher</span>`;
    return markup`<figure class="cost"><figcaption><b>${ranked[0]?.title}</b>, at most:${names}${more}</figcaption>
<svg viewBox="0 0 ${Math.max(1, endMs)} ${height}" preserveAspectRatio="none" aria-hidden="true"><path class="band" d="${bands}"/>${paths.toReversed()}</svg></figure>`;
  });
}

/** A count covers its step. A level was read at the end of its step, so the line goes through that point. Null leaves a gap. */
function pathOf({ kind, values }: CostSeries, { stepMs, top }: Readonly<{ stepMs: number; top: number }>): string {
  const heights = values.map((value) => (value === null ? null : Math.round(height * (1 - value / top))));
  const parts = heights.map((y, step) => {
    const [isFirst, untilMs] = [(heights[step - 1] ?? null) === null, (step + 1) * stepMs];
    if (y === null || (heights[step - 1] === y && heights[step + 1] === y)) return '';
    if (isLevel(kind)) return isFirst ? `M${untilMs} ${y}h0` : `L${untilMs} ${y}`;
    return `${isFirst ? `M${step * stepMs} ${y}` : `V${y}`}H${untilMs}`;
  });
  return parts.join('');
}

import { drawingStyle, type Markup, markup, spanText, svgDocument, trusted } from '#foundation';
import { barLabels, estimatedWidthPx } from '#harness/report';
import { type Reach, reachKinds, reachNouns, type TimelinePoint } from './timeline.ts';

const size = { width: 290, height: 164 } as const;
const plot = { left: 44, right: 280, top: 40, bottom: 140 } as const;

/** A small chart for each measure that the hunt has. A red line marks each finding, with the number of its run. */
export function timelineCharts(points: readonly TimelinePoint[]): readonly Markup[] {
  if (points.length < 2) return [];
  return reachKinds.filter((kind) => points.some((point) => point[kind] > 0)).map((kind) => chart(kind, points));
}

function chart(kind: keyof Reach, points: readonly TimelinePoint[]): Markup {
  const values = points.map((point) => point[kind]);
  const most = Math.max(...values);
  // The first run reaches most code. The axis begins there, so that later growth stays visible.
  const least = Math.min(...values) === most ? 0 : Math.min(...values);
  const endMs = Math.max(1, points.at(-1)?.atMs ?? 0);
  const xOf = (atMs: number): string => (plot.left + ((plot.right - plot.left) * atMs) / endMs).toFixed(1);
  const yOf = (value: number): string =>
    (plot.bottom - ((plot.bottom - plot.top) * (value - least)) / (most - least)).toFixed(1);
  const steps = points.map(({ atMs, [kind]: value }, at) =>
    at === 0 ? `M${xOf(atMs)} ${yOf(value)}` : `H${xOf(atMs)}V${yOf(value)}`,
  );
  const title = `${values.at(-1)} ${reachNouns[kind][values.at(-1) === 1 ? 0 : 1]}`;
  const findings = points
    .filter(({ isFinding }) => isFinding === true)
    .map((point) => ({ ...point, startMs: point.atMs, endMs: point.atMs }));
  const mark = ({ atMs, run }: TimelinePoint): Markup =>
    markup`<rect class="finding-mark" x="${xOf(atMs)}" y="${plot.top}" width="2" height="${plot.bottom - plot.top}"><title>A finding in run ${run}</title></rect>`;
  const scale = { fromMs: 0, toMs: endMs, xOf: (ms: number) => Number(xOf(ms)), widthOf: estimatedWidthPx };
  const marks = barLabels(findings, scale, ([first, ...more]) => [
    more.length === 0 ? `run ${first?.run}` : `${more.length + 1} findings`,
  ]).map(
    ({ text, leftPx, bars }) =>
      markup`<g>${bars.map(mark)}<text class="finding-mark" x="${leftPx.toFixed(1)}" y="${plot.top - 3}">${text}</text></g>`,
  );
  const body = markup`${drawingStyle('overview')}
<text x="${plot.left}" y="14">${title}</text>
<line x1="${plot.left}" x2="${plot.right}" y1="${plot.bottom}" y2="${plot.bottom}"/>
<text class="faint" text-anchor="end" x="${plot.left - 6}" y="${plot.top + 4}">${most}</text>
<text class="faint" text-anchor="end" x="${plot.left - 6}" y="${plot.bottom}">${least}</text>
<text class="faint" x="${plot.left}" y="${plot.bottom + 16}">0 s</text>
<text class="faint" text-anchor="end" x="${plot.right}" y="${plot.bottom + 16}">${spanText(endMs)}</text>
${marks}
<path class="p50" d="${steps.join('')}"/>`;
  const attributes = markup`class="overview" role="img" aria-label="${title}, over time"`;
  return trusted(svgDocument([size.width, size.height], attributes, body));
}

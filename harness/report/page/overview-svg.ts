import { type Content, drawingStyle, type Markup, markup } from '#foundation';
import { estimatedWidthPx, laneLabels, type Scale, windowLabels } from './bar-labels.ts';
import type { Lane, PageData, PageWindow } from './page-data.ts';

const widthPx = 960;
const leftPx = 64;
const rightPx = 12;
const columns = 160;
const latencyPx = 170;
const countPx = 60;
const gapPx = 26;
const lanePx = 16;
const topPx = 24;

/**
 * A standalone timeline of a run: latencies, outcomes and the faults on each node. Used in other programs' reports, and
 * where the page cannot run its script.
 */
export function overviewSvg(data: PageData): Markup {
  const { endMs, nodes, laneNames, windows, lanes } = data;
  const x = (ms: number): number => round(leftPx + (ms / Math.max(endMs, 1)) * (widthPx - leftPx - rightPx));
  const slices = slicesOf(data);
  const countTopPx = topPx + latencyPx + gapPx;
  const lanesTopPx = countTopPx + countPx + gapPx;
  const heightPx = lanesTopPx + laneNames.length * lanePx + gapPx;
  const scale: Scale = { fromMs: 0, toMs: endMs, xOf: x, widthOf: estimatedWidthPx };
  const span = ({ startMs, endMs: untilMs }: Lane | PageWindow): Markup =>
    markup`x="${x(startMs)}" width="${Math.max(1, round(x(untilMs) - x(startMs)))}"`;
  const band = (window: PageWindow): Markup =>
    markup`<rect class="band" ${span(window)} y="${topPx}" height="${lanesTopPx - topPx - 8}"><title>${window.text}</title></rect>`;
  const bands = windowLabels(windows, scale).map(
    ({ text, leftPx: textPx, bars }) =>
      markup`<g>${bars.map(band)}<text class="faint" x="${round(textPx)}" y="${topPx - 6}">${text}</text></g>`,
  );
  const laneBars = laneNames.map((name, place) => {
    const [y, isOfNode] = [lanesTopPx + place * lanePx, place < nodes.length];
    const bar = (lane: Lane): Markup =>
      markup`<rect class="${isOfNode ? 'lane' : lane.isGap ? 'gap' : 'leader'}" ${span(lane)} y="${y + 1}" height="${lanePx - 2}"><title>${name}: ${lane.text}</title></rect>`;
    const own = lanes.filter(({ node }) => node === place);
    return laneLabels(own, isOfNode ? 'faults' : 'periods', scale).map(
      ({ text, leftPx: textPx, bars }) =>
        markup`<g>${bars.map(bar)}<text x="${round(textPx)}" y="${y + 12}">${text}</text></g>`,
    );
  });
  const names = laneNames.map(
    (node, place) =>
      markup`<text x="${leftPx - 6}" y="${lanesTopPx + place * lanePx + 12}" text-anchor="end">${node}</text>`,
  );
  const parts = [
    markup`${drawingStyle('overview')}<rect width="${widthPx}" height="${heightPx}" fill="var(--paper)"/>`,
    bands,
    latencyLines(slices, x),
    countBars(slices, x, countTopPx),
    names,
    laneBars,
    data.failure !== null &&
      markup`<path class="moment" d="M${x(data.failure.atMs)} ${topPx}V${heightPx - gapPx}"><title>the failure</title></path>`,
    data.crashes.map(
      ({ node, atMs, text }) =>
        markup`<path class="crash" d="M${x(atMs)} ${lanesTopPx + (node + 0.5) * lanePx}m-5-5l10 10m0-10l-10 10"><title>${nodes[node] ?? ''} ${text}</title></path>`,
    ),
    timeAxis(endMs, x, heightPx - 8),
  ];
  return markup`<svg xmlns="http://www.w3.org/2000/svg" class="overview" viewBox="0 0 ${widthPx} ${heightPx}" role="img" aria-label="The run over time">
${parts}
</svg>
`;
}

type Slice = {
  readonly atMs: number;
  readonly tookMs: number[];
  readonly counts: [ok: number, fail: number, info: number];
};

function slicesOf({ endMs, operations }: PageData): readonly Slice[] {
  const sliceMs = Math.max(endMs, 1) / columns;
  const slices = Array.from(
    { length: columns },
    (_, place): Slice => ({ atMs: place * sliceMs, tookMs: [], counts: [0, 0, 0] }),
  );
  for (const [place, startMs] of operations.startMs.entries()) {
    const slice = slices[Math.min(columns - 1, Math.floor(startMs / sliceMs))];
    if (slice === undefined) continue;
    const outcome = operations.outcome[place];
    if (outcome === 0) slice.tookMs.push(operations.tookMs[place] ?? 0);
    slice.counts[outcome === 0 || outcome === 1 ? outcome : 2] += 1;
  }
  for (const { tookMs } of slices) tookMs.sort((one, other) => one - other);
  return slices;
}

function latencyLines(slices: readonly Slice[], x: (ms: number) => number): Content {
  const mostMs = Math.max(10, ...slices.map(({ tookMs }) => tookMs.at(-1) ?? 0));
  const decades = Math.ceil(Math.log10(mostMs));
  const y = (ms: number): number =>
    round(topPx + latencyPx * (1 - Math.max(0, Math.log10(Math.max(ms, 0.1)) + 1) / (decades + 1)));
  const path = (share: number): string =>
    slices
      .filter(({ tookMs }) => tookMs.length > 0)
      .map(({ atMs, tookMs }) => `${x(atMs)},${y(tookMs[Math.floor((tookMs.length - 1) * share)] ?? 0)}`)
      .join(' ');
  const grid = Array.from({ length: decades + 2 }, (_, power) => 10 ** (power - 1)).map(
    (ms) =>
      markup`<line x1="${leftPx}" x2="${widthPx - rightPx}" y1="${y(ms)}" y2="${y(ms)}"/><text class="faint" x="${leftPx - 6}" y="${y(ms) + 4}" text-anchor="end">${ms} ms</text>`,
  );
  return [
    ...grid,
    markup`<polyline class="p99" points="${path(0.99)}"/>`,
    markup`<polyline class="p50" points="${path(0.5)}"/>`,
    markup`<text class="faint" x="${widthPx - rightPx}" y="${topPx + latencyPx + 14}" text-anchor="end">latency: median blue, 99 % orange</text>`,
  ];
}

function countBars(slices: readonly Slice[], x: (ms: number) => number, top: number): Content {
  const most = Math.max(1, ...slices.map(({ counts: [ok, fail, info] }) => ok + fail + info));
  const width = round((widthPx - leftPx - rightPx) / columns - 0.6);
  const bars = slices.flatMap(({ atMs, counts }) => {
    let bottom = top + countPx;
    return counts.map((count, outcome) => {
      const height = round((count / most) * countPx);
      bottom -= height;
      return count === 0
        ? ''
        : markup`<rect class="${['ok', 'fail', 'info'][outcome] ?? ''}" x="${x(atMs)}" y="${round(bottom)}" width="${width}" height="${height}"/>`;
    });
  });
  return markup`<g>${bars}<text class="faint" x="${leftPx - 6}" y="${top + 10}" text-anchor="end">${most}</text>
<text class="faint" x="${widthPx - rightPx}" y="${top + countPx + 14}" text-anchor="end">operations started: ok blue, fail grey, unknown orange</text></g>`;
}

function timeAxis(endMs: number, x: (ms: number) => number, y: number): Content {
  const stepS =
    [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 7200].find(
      (step) => endMs / 1000 / step <= 10,
    ) ?? 14_400;
  const ticks = Array.from({ length: Math.floor(endMs / 1000 / stepS) + 1 }, (_, tick) => round(tick * stepS));
  return ticks.map(
    (seconds) => markup`<text class="faint" x="${x(seconds * 1000)}" y="${y}" text-anchor="middle">${seconds} s</text>`,
  );
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

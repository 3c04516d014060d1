import { expect, test } from 'vitest';
import { estimatedWidthPx, laneLabels } from './bar-labels.ts';
import { overviewSvg } from './overview-svg.ts';
import { type Lane, pageData } from './page-data.ts';
import { unlabelledBars } from './testing/unlabelled-bars.ts';

const scale = { fromMs: 0, toMs: 900, xOf: (ms: number) => ms, widthOf: estimatedWidthPx };
const bar = (startMs: number, text: string): Lane => ({
  node: 0,
  startMs,
  endMs: startMs + 2,
  text,
  fault: { kind: 'clock', number: 7 },
});

test('a narrow bar has its label beside it, a shorter one if another bar follows, and bars that touch share one', () => {
  const bars = [0, 200, 250, 275, 278, 895].map((startMs) => bar(startMs, 'clock: jump'));
  expect(laneLabels(bars, 'faults', scale).map(({ text }) => text)).toEqual([
    'clock: jump',
    'clock',
    '7',
    'clock: jump ×2',
    '7',
  ]);
});

test.each([1, 7, 60, 2000])('each of %i bars has one label, which is in the chart and covers no other', (count) => {
  const bars = Array.from({ length: count }, (_, at) => bar(899 - ((at * at * 37) % 900), `fault ${at % 3}`));
  const labels = laneLabels(bars, 'faults', scale);
  expect(new Set(labels.flatMap((label) => label.bars))).toEqual(new Set(bars));
  const edges = labels.flatMap(({ leftPx, text }) => [leftPx, leftPx + estimatedWidthPx(text)]);
  expect([0, ...edges, 900]).toEqual([0, ...edges, 900].toSorted((one, other) => one - other));
});

test('every bar in the picture of a run has a label', () => {
  const read = { process: 0, f: 'read', key: 'r', value: null } as const;
  const ops = [
    { ...read, index: 0, type: 'invoke', timeNs: 0 },
    { ...read, index: 1, type: 'ok', timeNs: 9e8 },
  ] as const;
  const leaders = [{ node: 'n1', startMs: 100, endMs: 101, text: 'n1 in term 3' }];
  const data = pageData(ops, { nodes: ['n1'], windows: [], blamed: new Set(), leaders });
  const faults = [0, 1, 400, 899].map((startMs) => bar(startMs, 'killed'));
  const windows = faults.map((one, at) => ({ ...one, number: at + 1, outcome: 'effective' }));
  const { text } = overviewSvg({ ...data, windows, lanes: [...data.lanes, ...faults] });
  expect(text.match(/<rect class="(?:band|lane|leader|gap|ok)"/g)).toHaveLength(12);
  expect(unlabelledBars(text)).toEqual([]);
});

test('a bar that has only a tooltip, or an empty label, is found', () => {
  const bars = ['<rect x="1">', '<rect x="2"/>'];
  expect(unlabelledBars(`<g>${bars[0]}<title>kill</title></rect></g><g>${bars[1]}<text x="2"></text></g>`)).toEqual(
    bars,
  );
});

import { expect, test } from 'vitest';
import { markup } from '#foundation';
import type { CostSeries } from '#interfaces';
import { costPlots } from './cost-plots.ts';

function plotted(...series: CostSeries[]): string {
  const windows = [{ number: 1, text: 'kill', outcome: 'effective', startMs: 1000, endMs: 2500 }];
  return markup`${costPlots({ version: 1, stepMs: 1000, series }, { endMs: 4000, windows })}`.text;
}

test('a count covers its second, a level has a gap while the node is down, and both lie over the faults', () => {
  const html = plotted(
    { kind: 'dials', node: 'n1', peer: 'n2', values: [0, 200, 100, 0] },
    { kind: 'memory', node: '<n2>', values: [1024, 1024, null, 2048] },
  );
  expect(html).toContain('d="M0 100H1000V0H2000V50H3000V100H4000"><title>n1 to n2: up to 200/s');
  expect(html).toContain('d="M1000 50h0L2000 50M4000 0h0"><title>&lt;n2&gt;: up to 2 KiB');
  expect(html).toContain('d="M1000 0H2500V100H1000"');
});

test('nothing is drawn where nothing happens after the start', () => {
  expect(
    plotted(
      { kind: 'dials', node: 'n1', peer: 'n2', values: [1, 0, 0, 0] },
      { kind: 'openFiles', node: 'n1', values: [3, 9, null, 9] },
    ),
  ).toBe('');
});

test('a large cluster has few lines, and the highest are named', () => {
  const html = plotted(
    ...Array.from({ length: 20 }, (_, n): CostSeries => ({ kind: 'openFiles', node: `n${n}`, values: [1, 1, n + 2] })),
  );
  expect(html.match(/class="line/g)).toHaveLength(6);
  expect(html.match(/(?<=<span[^>]*>)[^<]+/g)).toEqual(['n19: 21', 'n18: 20', 'n17: 19', '17 more, none higher']);
});

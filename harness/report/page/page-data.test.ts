import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { pageData } from './page-data.ts';

function textsOfReads(count: number): readonly string[] {
  const elements = Array.from({ length: 50 }, (_, place) => 1000 + place);
  const ops = Array.from({ length: 2 * count }, (_, index): Op => {
    const event =
      index % 2 === 0 ? ({ type: 'invoke', value: null } as const) : ({ type: 'ok', value: elements } as const);
    return { index, process: 0, f: 'read', timeNs: index, ...event };
  });
  return pageData(ops, { nodes: [], windows: [], blamed: new Set() }).operations.text;
}

test('the more long values a run has, the less the page has of each', () => {
  expect(textsOfReads(10)[0]).toHaveLength(121);
  const texts = textsOfReads(20_000);
  expect(texts.join('').length).toBeLessThan(700_000);
  expect(texts.at(-1)).toMatch(/^→ \[1000,1001,.*…$/);
});

test('a read that returned null says so, and a write does not', () => {
  const ops = [null, null, 3, null].map(
    (value, index): Op => ({
      index,
      process: 0,
      f: 'any',
      timeNs: index,
      type: index % 2 === 0 ? 'invoke' : 'ok',
      value,
    }),
  );
  expect(pageData(ops, { nodes: [], windows: [], blamed: new Set() }).operations.text).toEqual(['→ null', '3']);
});

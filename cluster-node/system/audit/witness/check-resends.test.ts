import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { callsByName } from './calls.ts';
import { checkResends } from './check-resends.ts';
import { TrafficCollector } from './seen-traffic.ts';

const count = 1000;
const calls = callsByName(
  Array.from({ length: count }, (_, index): readonly Op[] => {
    const write = { process: index, f: 'write', key: 'x', value: index, node: 'n1', timeNs: index };
    return [
      { ...write, index: 2 * index, type: 'invoke' },
      { ...write, index: 2 * index + 1, type: 'ok' },
    ];
  }).flat(),
);

/** The traffic of a node that received the first `asked` operations, and the first `twice` of them a second time. */
function complaints(asked: number, twice: number): readonly string[] {
  const seen = new TrafficCollector();
  for (const [total, atMs] of [[asked, 1] as const, [twice, 2] as const]) {
    for (let process = 0; process < total; process++) seen.asked(atMs, `["run/${process}",1,1,"write","x",${process}]`);
  }
  const lives = [seen.traffic({ hasAnswers: false })];
  return checkResends(calls, [{ node: 'n1', clock: 'process', isWhole: false, hasAllLives: true, lives }], 0.1);
}

test('operations must arrive as often as planned', () => {
  expect(complaints(count, 50)).toEqual([]);
  expect(complaints(count, 3)).toEqual([
    '10 % of the operations should have been sent more than once, but the nodes got only 3 of 1000 twice',
  ]);
});

test('a node that lost most of its records is not reported for missing resends', () => {
  expect(complaints(500, 25)).toEqual([]);
  expect(complaints(60, 3)).toEqual([]);
  expect(complaints(0, 0)).toEqual([]);
});

import { expect, test } from 'vitest';
import { roundOf } from '#cluster-node';
import { roundText } from './ask-node.ts';

test.each([
  [roundOf(4, 2, 0), 'classic', 'classic round 4'],
  [roundOf(4, 2, 1), 'fast', 'fast round 4'],
  [roundOf(3 * 2 ** 32 + 4, 2, 1), 'fast', 'fast round 4 with quorums 3'],
  [roundOf(3 * 2 ** 32 + 4, 2, 2), 'classic', 'classic round 4 with quorums 3'],
] as const)('round %s is shown as its number and, after a change, its quorums', (number, kind, text) => {
  expect(roundText({ number, kind })).toBe(text);
});

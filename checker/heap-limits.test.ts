import { expect, test } from 'vitest';
import { heapLimits } from './heap-limits.ts';

test.each([
  ['a tiny heap gets the minimum', 2, 32, 16],
  ['short-lived objects get half of a small heap', 64, 64, 32],
  ['and a fixed size in a large one', 2048, 2048, 48],
])('%s', (_what, heapMb, maxOldGenerationSizeMb, maxYoungGenerationSizeMb) => {
  expect(heapLimits(heapMb * 2 ** 20)).toEqual({ maxOldGenerationSizeMb, maxYoungGenerationSizeMb });
});

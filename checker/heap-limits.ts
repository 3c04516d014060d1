import type { ResourceLimits } from 'node:worker_threads';

const oldMinMb = 32;
const youngMinMb = 16;
/** A quarter of Node's default, which would add 200 MB to the peak of a long history. */
const youngMaxMb = 48;

/**
 * The limits of a thread with a heap of about `heapLimitBytes`: all of it for the old generation, and half as much for the young one.
 * By default, the young generation could take three times as much as a small heap.
 */
export function heapLimits(heapLimitBytes: number): ResourceLimits {
  const heapMb = Math.ceil(heapLimitBytes / 2 ** 20);
  return {
    maxOldGenerationSizeMb: Math.max(oldMinMb, heapMb),
    maxYoungGenerationSizeMb: Math.min(youngMaxMb, Math.max(youngMinMb, Math.ceil(heapMb / 2))),
  };
}

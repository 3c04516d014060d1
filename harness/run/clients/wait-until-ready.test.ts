import { expect, test } from 'vitest';
import { SystemClock } from '#foundation';
import { NodeNotReady } from '#harness/cluster';
import { waitUntilReady } from './wait-until-ready.ts';

test('a stop shortens a long wait that has already begun', async () => {
  const stop = new AbortController();
  const waits: number[] = [];
  const ready = async (timeoutMs: number, signal: AbortSignal): Promise<void> => {
    waits.push(timeoutMs);
    stop.abort();
    signal.throwIfAborted();
    throw new NodeNotReady('n1', 'was not ready');
  };
  const signals = { stop: stop.signal, signal: new AbortController().signal };
  const { unreadyNode } = await waitUntilReady({ ready, clock: new SystemClock() }, 90_000, signals);
  expect([waits, unreadyNode]).toEqual([[90_000, 5000], 'n1']);
});

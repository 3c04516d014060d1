import { expect, test } from 'vitest';
import { ChangeStage, type ChangeStageParts } from './change-stage.ts';

/** Whether a write succeeds within the patience of the stage, if the nodes refuse all requests for 40 s. */
async function outlastsElection(failoverMs: number | undefined): Promise<boolean> {
  let nowMs = 0;
  const sleep = async (delayMs: number): Promise<void> => {
    await new Promise(setImmediate);
    nowMs += Math.min(delayMs, 100);
  };
  const ask = (node: string): unknown => ({
    answer: Promise.resolve({ isOk: nowMs >= 40_000, isWrite: true, node }),
    giveUp: () => undefined,
  });
  const cluster = { clock: { nowNs: () => nowMs * 1e6, sleep }, unexpectedExits: () => [] };
  const parts = { cluster, clients: { ask }, signal: new AbortController().signal, failoverMs };
  const stage = new ChangeStage(parts as unknown as ChangeStageParts);
  return (await stage.insist(['n1'], () => ({ f: 'write', key: 'k' }), { withinMs: stage.patienceMs })) !== null;
}

test('a quorum gets the failover time of its system, if that is longer than the usual wait', async () => {
  expect(await outlastsElection(60_000)).toBe(true);
  expect(await outlastsElection(undefined)).toBe(false);
});

import { expect, test } from 'vitest';
import type { Clock, InterferenceEffect } from '#interfaces';
import { InterferenceFault } from './interference-fault.ts';

const never = new AbortController().signal;

/** Probes a stall whose supervisor shows `during`, and `after` once it has ended the stall. */
async function probes(during: InterferenceEffect, after: InterferenceEffect) {
  let shown = during;
  let nowNs = 0;
  const clock: Clock = { nowNs: () => nowNs, wallMs: () => 0, sleep: async (delayMs) => void (nowNs += delayMs * 1e6) };
  const supervisor = { begin: () => 0, effect: () => shown, end: () => void (shown = after) };
  const fault = new InterferenceFault({ kind: 'stall', variant: 'sync', seed: 1, nodes: ['n1'] }, supervisor, clock);
  await fault.begin();
  const first = await fault.probe(never);
  await fault.heal();
  return [first, await fault.probe(never)];
}

const hit = { hits: 2, first: 'on n1 in fsync', left: 3 };
const gone = { ...hit, left: 0 };

test('the proof is a thread that was hit', async () => {
  expect(await probes(hit, gone)).toEqual([
    { effective: true, healed: false, evidence: 'stalled 2 syncs, first on n1 in fsync' },
    { effective: false, healed: true, evidence: 'no sync is stalled' },
  ]);
});

test('the probe notices a fault that hits nothing, is not in place, or outlasts its heal', async () => {
  expect(await probes({ hits: 0, first: null, left: 1 }, gone)).toMatchObject([{ isIdle: true }, { healed: true }]);
  expect(await probes(gone, hit)).toMatchObject([{ effective: false }, { healed: false }]);
});

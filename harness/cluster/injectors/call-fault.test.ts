import { expect, test } from 'vitest';
import { SystemClock } from '#foundation';
import type { CallRule, NodeCalls, SystemCall } from '#interfaces';
import { CallFault } from './call-fault.ts';
import type { FaultyNode } from './faulty-node.ts';

const never = new AbortController().signal;
const rule: CallRule = { call: 'sync', files: null, nth: 2, delayMs: 0, outcome: 'halt-after' };
const first: SystemCall = { kinds: ['sync'], name: 'fsync', path: 'data/a\nb', isLog: false };

/** Begins a crash of a node that the test controls. */
async function crashing(
  state: { isHit: boolean; canDie: boolean },
  ending: 'kill' | 'power' = 'kill',
  calls: Partial<NodeCalls> = {},
) {
  const steps: string[] = [];
  let isAlive = true;
  const node: FaultyNode = {
    node: 'n1',
    calls: {
      arm: async () => undefined,
      disarm: async () => undefined,
      hits: async () => [state.isHit ? { count: 1, first } : { count: 0, first: null }],
      ...calls,
    },
    life: async () => (isAlive ? { key: '1', process: 'pid 7', state: 'S' } : null),
    kill: async () => {
      steps.push('kill');
      isAlive = !state.canDie;
    },
    start: async () => void steps.push('start'),
    recover: async () => void steps.push('start'),
    signal: () => undefined,
    ready: async () => undefined,
    isHealthy: async () => isAlive,
  };
  const fault = new CallFault({
    fault: { kind: 'crash', variant: 'after-sync', rules: [rule], ending, keepsNames: false, nodes: ['n1'] },
    nodes: [node],
    clock: new SystemClock(),
    readyTimeoutMs: 1,
  });
  await fault.begin(never);
  return { fault, steps };
}

test('a crash names its call and its file', async () => {
  const { fault } = await crashing({ isHit: true, canDie: true });
  const evidence = 'n1 crashed after fsync of data/a?b; n1, pid 7, is gone';
  expect(await fault.probe(never)).toEqual({ effective: true, healed: false, evidence });
});

test('a crash is not effective if the node survives, or if its disk loses nothing', async () => {
  const survivor = await crashing({ isHit: true, canDie: false });
  expect(await survivor.fault.probe(never)).toMatchObject({ effective: false });
  const withoutDisk = await crashing({ isHit: true, canDie: true }, 'power');
  expect(await withoutDisk.fault.probe(never)).toMatchObject({ effective: false });
});

test('a node that announces its hit is asked only before and after it', async () => {
  const state = { isHit: false, canDie: true };
  const hit = Promise.withResolvers<void>();
  let looks = 0;
  const hits: NodeCalls['hits'] = async () => {
    looks += 1;
    return [{ count: Number(state.isHit), first }];
  };
  const { steps } = await crashing(state, 'kill', { hits, untilHit: () => hit.promise });
  await new SystemClock().sleep(50); // timers keep their order, so a look would have come first
  state.isHit = true;
  hit.resolve();
  await expect.poll(() => steps).toEqual(['kill']);
  expect(looks).toBe(2);
});

test('without a hit, the window is idle and the node is left alone', async () => {
  const { fault, steps } = await crashing({ isHit: false, canDie: true });
  expect(await fault.probe(never)).toMatchObject({ isIdle: true, evidence: 'n1 made fewer than 2 syncs of a file' });
  await fault.heal(never);
  expect(steps).toEqual([]);
});

test('a node that halts just before the heal is killed and restarted', async () => {
  const state = { isHit: false, canDie: true };
  const { fault, steps } = await crashing(state);
  state.isHit = true;
  await fault.heal(never);
  expect(steps).toEqual(['kill', 'start']);
});

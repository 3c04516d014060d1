import { expect, test } from 'vitest';
import { equalNodes } from '#nemesis';
import { nodeNames } from '#quorums';
import { sizes } from '../certify/testing/sizes.ts';
import { contradictionText } from './contradiction-text.ts';
import { neededPhases } from './needed-phases.ts';
import { observeBothPhases, separatesPhases } from './observe-phases.ts';
import { type MeasuredCluster, ObservedCluster } from './observed-cluster.ts';

/** `window`: the writes that succeed without a phase-1 quorum. `hiddenLeader`: a node without which none does. */
async function observed(window: number, hiddenLeader?: string) {
  const system = sizes('5/4/2');
  const state = { nowMs: 0, alive: nodeNames(system), prepared: window, written: 0 };
  const load = {
    lastError: null,
    isHeld: false,
    countFromNow: () => {
      const before = state.written;
      return () => ({ invoked: 100, written: state.written - before });
    },
  };
  const sleep = async (ms: number): Promise<void> => {
    state.nowMs += ms;
    if (state.alive.length >= 4) state.prepared = window + 1;
    if (load.isHeld || state.prepared < 1 || !state.alive.includes(hiddenLeader ?? 'n1')) return;
    [state.prepared, state.written] = [state.prepared - 1, state.written + 1];
  };
  const inject = async ({ nodes }: Readonly<{ nodes: readonly string[] }>) => {
    const { alive } = state;
    [state.alive, state.prepared] = [alive.filter((node) => !nodes.includes(node)), window];
    return { probe: async () => ({ effective: true }), heal: async () => void (state.alive = alive) };
  };
  const clock = { nowNs: () => state.nowMs * 1e6, sleep };
  const cluster = {
    ...equalNodes(state.alive),
    clock,
    addFault: inject,
    unexpectedExits: () => [],
  } as unknown as MeasuredCluster;
  return observeBothPhases(system, new ObservedCluster(cluster, load, new AbortController().signal, false));
}

test.each([
  [0, 'both'],
  [1, 'window'],
  [128, 'window'],
  [Infinity, 'phase2'],
])('nodes with %d prepared instances need %s', async (window, needs) => {
  expect(neededPhases(await observed(window)).needs).toBe(needs);
});

test.each(['n1', 'n2', 'n3', 'n4', 'n5'])(
  'the loss of the unnamed leader %s is not taken for both phases',
  async (node) => {
    expect(['phase2', null]).toContain(neededPhases(await observed(Infinity, node)).needs);
  },
);

test('only a classic quorum that is smaller than the others separates the phases', () => {
  const settings = ['5/4/2', '5/4/2/4', '5/3/3', '5/2/4', '5/5/3/3'];
  expect(settings.map((setting) => separatesPhases(sizes(setting)))).toEqual([true, true, false, false, false]);
});

test('a contradiction says what was seen', () => {
  const row = { path: 'classic', killed: ['n2'], predicted: 'progress', measured: '' } as const;
  expect(contradictionText(row, sizes('3/3/1'))).toBe('writes stopped with two of three nodes, although R is 1');
});

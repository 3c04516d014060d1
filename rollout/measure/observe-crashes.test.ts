import { expect, test } from 'vitest';
import type { Cluster } from '#interfaces';
import { equalNodes } from '#nemesis';
import { nodeNames } from '#quorums';
import { sizes } from '../certify/testing/sizes.ts';
import { crashesOf, crashFigures } from './crash-figures.ts';
import type { AvailabilityRow } from './measure-results.ts';
import { observeCrashes } from './observe-crashes.ts';
import { ObservedCluster } from './observed-cluster.ts';

const habits = { hasLeader: true, needs: 'phase2' } as const;

/**
 * Plain Fast Paxos with the sizes `used`, in an open fast round if it has them. Leaving that round and recovering a collision take a phase-1
 * quorum.
 */
function modelOf(used: string): ObservedCluster {
  const [, phase1 = 0, classic = 0, fast = Infinity] = used.split('/').map(Number);
  const nodes = nodeNames(sizes(used));
  const state = { nowMs: 0, alive: nodes, leader: nodes[1], isFast: fast !== Infinity };
  const inject = async ({ nodes: victims }: Readonly<{ nodes: readonly string[] }>) => {
    state.alive = state.alive.filter((node) => !victims.includes(node));
    const mayBegin = state.alive.length >= phase1;
    if (victims.includes(state.leader ?? '')) state.leader = mayBegin ? state.alive[0] : undefined;
    if (mayBegin && state.alive.length < fast) state.isFast = false;
    return { probe: async () => ({ effective: true }) };
  };
  const cluster = {
    ...equalNodes(nodes),
    clock: { nowNs: () => state.nowMs * 1e6, sleep: async (ms: number) => void (state.nowMs += ms) },
    faults: { inject },
    status: async (node: string) => ({ leads: node === state.leader }),
    unexpectedExits: () => [],
  } as unknown as Cluster;
  const needed = (): number => {
    if (!state.isFast) return classic;
    return load.together.length > 1 ? Math.max(phase1, classic) : Math.min(fast, Math.max(phase1, classic));
  };
  const load = {
    lastError: null,
    together: [] as readonly string[],
    countFromNow: () => {
      const sinceMs = state.nowMs;
      const isWriting = state.leader !== undefined && state.alive.length >= needed();
      return () => ({ invoked: 100, written: isWriting ? state.nowMs - sinceMs : 0 });
    },
  };
  return new ObservedCluster(cluster, load, new AbortController().signal);
}

async function measured(declared: string, used: string = declared) {
  const system = sizes(declared);
  const rows: AvailabilityRow[] = [];
  for (const path of ['leaderCrashed', 'leaderAlive'] as const)
    for (let crashes = 1; crashes < 5; ) {
      const trial = { path, crashes, hasLeader: true, repeatsPhase1: false, slowestMs: 0 };
      const observed = await observeCrashes(system, modelOf(used), trial);
      rows.push(...observed.map((row) => ({ path, survives: 0, ...row })));
      crashes = Math.max(...observed.map((row) => crashesOf(row, system))) + 1;
    }
  const { writes, leaderAlive } = crashFigures(system, habits, rows);
  return { rows, agrees: rows.every(({ agrees }) => agrees), figures: [writes?.measured, leaderAlive?.measured] };
}

test.each([
  ['5/3/3/4', 2, 2],
  ['5/4/2/4', 1, 1],
  ['5/4/2', 1, 3],
  ['5/5/1', 0, 4],
  // After one crash it would leave its fast round, and then survive two more.
  ['5/4/2/5', 1, 1],
  // Its fast quorum would decide writes that do not collide.
  ['5/5/1/3', 0, 0],
])('plain nodes with %s survive %i crashes, and %i while the leader lives', async (setting, ...figures) => {
  const { rows, ...found } = await measured(setting);
  expect(found).toEqual({ agrees: true, figures });
  expect(rows.map(({ killed }) => killed?.length)).toEqual([1, 2, 3, 4, 1, 2, 3, 4]);
  expect(rows.filter(({ hasProgress }) => hasProgress)).toHaveLength(figures[0] + figures[1]);
});

test.each([
  ['5/3/3/4', '5/4/3/4', [1, 1]],
  ['5/3/3', '5/3/2', [2, 3]],
  ['5/4/2', '5/3/2', [2, 3]],
])('nodes that are given %s and use %s contradict it, and get their own figures', async (declared, used, figures) => {
  expect(await measured(declared, used)).toMatchObject({ agrees: false, figures });
});

test('trials that survive more than the worst collision allows agree, but give no figure', async () => {
  const { rows } = await measured('5/4/2/4', '5/2/2/4');
  const alive = rows.filter(({ path }) => path === 'leaderAlive');
  expect(alive.map(({ agrees, hasProgress }) => agrees && hasProgress)).toEqual([true, true, true, false]);
  expect(crashFigures(sizes('5/4/2/4'), habits, alive).leaderAlive).toEqual({ promised: 1, measured: null });
  const revised = (await measured('5/4/2/4', '5/3/2/4')).rows.filter(({ path }) => path === 'leaderAlive');
  expect(crashFigures(sizes('5/4/2/4'), habits, revised).leaderAlive).toEqual({ promised: 1, measured: 2 });
});

test('a figure is not measured if its number or the next one was not tried', async () => {
  const { rows } = await measured('5/3/3');
  for (const leftOut of [2, 3]) {
    const others = rows.filter(({ killed }) => killed?.length !== leftOut);
    expect(crashFigures(sizes('5/3/3'), habits, others).writes).toEqual({ promised: 2, measured: null });
  }
});

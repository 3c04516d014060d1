import { expect, test } from 'vitest';
import { equalNodes } from '#nemesis';
import { nodeNames, type QuorumPath, type QuorumSystem, usesFastRounds } from '#quorums';
import { sizes } from '../certify/testing/sizes.ts';
import { crashFigures, type NodeHabits } from './crash-figures.ts';
import { crashTrials } from './crash-trials.ts';
import type { AvailabilityRow } from './measure-results.ts';
import { observeCrashes } from './observe-crashes.ts';
import { holds } from './observe-paths.ts';
import { type MeasuredCluster, ObservedCluster } from './observed-cluster.ts';

const habits = { hasLeader: true, needs: 'phase2' } as const;

/**
 * Plain Fast Paxos with the quorums `used`, in an open fast round if it has them. Leaving that round and recovering a collision take a phase-1
 * quorum. `exits`: a node ends when it has no quorum.
 */
function modelOf(
  used: string | QuorumSystem,
  { leader = 'n2', elects = true, hasLeader = true, exits = false } = {},
): ObservedCluster {
  const system = typeof used === 'string' ? sizes(used) : used;
  const nodes = nodeNames(system);
  const state = { nowMs: 0, alive: nodes, leader: leader as string | undefined, isFast: usesFastRounds(system) };
  const has = (path: QuorumPath): boolean => holds(system, path, state.alive);
  const inject = async ({ nodes: victims }: Readonly<{ nodes: readonly string[] }>) => {
    state.alive = state.alive.filter((node) => !victims.includes(node));
    if (victims.includes(state.leader ?? '')) state.leader = elects && has('leaderChange') ? state.alive[0] : undefined;
    if (has('leaderChange') && !has('fast')) state.isFast = false;
    return { probe: async () => ({ effective: true }) };
  };
  const cluster = {
    ...equalNodes(nodes),
    clock: { nowNs: () => state.nowMs * 1e6, sleep: async (ms: number) => void (state.nowMs += ms) },
    addFault: inject,
    status: async (node: string) => ({ leads: node === state.leader }),
    unexpectedExits: () => (exits && !has('classic') ? [{ node: state.alive[0], status: 'status 1' }] : []),
  } as unknown as MeasuredCluster;
  const hasQuorums = (): boolean => {
    if (!state.isFast) return has('classic');
    return (has('leaderChange') && has('classic')) || (load.together.length <= 1 && has('fast'));
  };
  const load = {
    lastError: null,
    together: [] as readonly string[],
    countFromNow: () => {
      const sinceMs = state.nowMs;
      const isWriting = state.leader !== undefined && hasQuorums();
      return () => ({ invoked: 100, written: isWriting ? state.nowMs - sinceMs : 0 });
    },
  };
  return new ObservedCluster(cluster, load, new AbortController().signal, hasLeader);
}

async function measured(declared: string, used: string = declared) {
  return trials(sizes(declared), () => modelOf(used));
}

async function trials(system: QuorumSystem, start: () => ObservedCluster, own: NodeHabits = habits) {
  const rows: AvailabilityRow[] = [];
  for (const path of ['leaderCrashed', 'leaderAlive'] as const)
    rows.push(
      ...(await crashTrials({ ...own, system, path, before: rows }, (trial) => observeCrashes(system, start(), trial))),
    );
  const { writes, leaderAlive } = crashFigures(system, own, rows);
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
  expect(await measured(setting)).toMatchObject({ agrees: true, figures });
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

test('majorities need only the promised number of crashes and the next one', async () => {
  expect((await measured('7/4/4')).rows.map(({ killed }) => killed?.length)).toEqual([3, 4, 3, 4]);
});

const unnamed = { hasLeader: false, needs: null } as const;

test.each(['5/3/3', '5/3/3/4'])(
  'with %s, an unnamed leader that is never replaced is found on any node',
  async (setting) => {
    for (const leader of nodeNames(sizes(setting))) {
      const start = () => modelOf(setting, { leader, elects: false, hasLeader: false });
      expect(await trials(sizes(setting), start, unnamed), leader).toMatchObject({
        agrees: false,
        figures: [0, undefined],
      });
    }
  },
);

test('without a leader, a figure needs the crash of each node', async () => {
  const { rows, figures } = await trials(sizes('5/3/3'), () => modelOf('5/3/3', { hasLeader: false }), unnamed);
  expect(figures).toEqual([2, undefined]);
  expect(crashFigures(sizes('5/3/3'), unnamed, rows.slice(0, -1)).writes?.measured).toBeNull();
});

test('a node that ends without a quorum does not cost the figures, and is named', async () => {
  const { rows, figures } = await trials(sizes('3/2/2'), () => modelOf('3/2/2', { exits: true }));
  expect([figures, rows.at(-1)?.measured]).toEqual([[1, 1], expect.stringContaining('n2 ended by itself')]);
});

const weighted = (weights: readonly number[], quorum: number): QuorumSystem => {
  const nodes = weights.map((_, at) => `n${at + 1}`);
  return { kind: 'weighted', nodes, weights, phase1: quorum, classic: quorum, fast: null };
};
const twoOfEach = { zones: 2, members: [2, 2, 2] };
const zones = ['a', 'b', 'c'].map((name) => ({ name, nodes: [1, 2, 3].map((at) => `${name}${at}`) }));

test.each<[string, QuorumSystem, number]>([
  ['the weights 2,1,1,1', weighted([2, 1, 1, 1], 3), 1],
  ['the weights 1,1,3,1,1', weighted([1, 1, 3, 1, 1], 4), 1],
  ['the weights 0,1,1,1,1', weighted([0, 1, 1, 1, 1], 3), 1],
  ['three zones', { kind: 'zones', zones, phase1: twoOfEach, classic: twoOfEach, fast: null }, 3],
])('with %s, the figures are those of the worst case, whichever node leads', async (_name, system, survived) => {
  for (const leader of nodeNames(system))
    expect(await trials(system, () => modelOf(system, { leader })), leader).toMatchObject({
      agrees: true,
      figures: [survived, survived],
    });
});

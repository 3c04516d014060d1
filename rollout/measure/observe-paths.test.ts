import { expect, test } from 'vitest';
import type { ActiveFault, UnexpectedExit } from '#interfaces';
import { equalNodes } from '#nemesis';
import { nodeNames, nodeSetOf, type QuorumSystem, quorumFamily } from '#quorums';
import { readQuorums } from '../../definitions/quorums/quorums-file.ts';
import { observeFast } from './observe-fast.ts';
import { observeClassic, observeLeaderChange } from './observe-paths.ts';
import { type MeasuredCluster, ObservedCluster } from './observed-cluster.ts';

const signal = new AbortController().signal;
const sized = (text: string): QuorumSystem => readQuorums(text) as QuorumSystem;

type Behaviour = Readonly<{ electionMs?: number; termMs?: number; exits?: readonly UnexpectedExit[] }>;

/** A cluster that really uses the quorums `used`. Its time passes only in `sleep`. */
function modelOf(used: string, { electionMs = 1000, termMs, exits = [] }: Behaviour = {}) {
  const system = sized(used);
  const nodes = nodeNames(system);
  const family = quorumFamily(system);
  const state = { nowMs: 0, alive: nodes, leader: nodes[1], electsAtMs: 0 };
  const up = () => nodeSetOf(state.alive, nodes);
  const leader = (): string | undefined => {
    if (termMs !== undefined) return state.alive[Math.floor(state.nowMs / termMs) % state.alive.length];
    if (state.leader === undefined && state.nowMs >= state.electsAtMs && family.isPhase1(up()))
      [state.leader] = state.alive;
    return state.leader;
  };
  const kill = (victims: readonly string[]): ActiveFault => {
    state.alive = state.alive.filter((node) => !victims.includes(node));
    if (victims.includes(state.leader ?? ''))
      Object.assign(state, { leader: undefined, electsAtMs: state.nowMs + electionMs });
    return { probe: async () => ({ effective: true, healed: false, evidence: '' }) } as unknown as ActiveFault;
  };
  const cluster = {
    ...equalNodes(nodes),
    clock: { nowNs: () => state.nowMs * 1e6, sleep: async (ms: number) => void (state.nowMs += ms) },
    addFault: async (fault: Readonly<{ nodes: readonly string[] }>) => kill(fault.nodes),
    status: async (node: string) => ({ node, leads: node === leader(), alarms: [] }),
    unexpectedExits: () => exits,
  } as unknown as MeasuredCluster;
  const isWriting = (): boolean => leader() !== undefined && (family.isClassic(up()) || family.isFast(up()));
  const load = { lastError: null, countFromNow: () => () => ({ invoked: 100, written: isWriting() ? 100 : 0 }) };
  return { observed: new ObservedCluster(cluster, load, signal), isFast: () => family.isFast(up()) };
}

async function agreements(declared: string, used: string, behaviour?: Behaviour) {
  const classic = await observeClassic(sized(declared), modelOf(used, behaviour).observed);
  const change = await observeLeaderChange(sized(declared), modelOf(used, behaviour).observed);
  return [...classic, ...change].map(({ agrees }) => agrees);
}

const flexible = [1, 2, 3, 4, 5].flatMap((phase1) => [1, 2, 3, 4, 5].map((classic) => ({ phase1, classic })));
const safe = flexible.filter(({ phase1, classic }) => phase1 + classic > 5);
const textOf = ({ phase1, classic }: (typeof safe)[number]): string => `5/${phase1}/${classic}`;

test.each([...safe.map(textOf), '5/3/3/4', '5/5/1/3', 'examples/grid-2x3.json', 'examples/weights-2-1-1.json'])(
  'nodes that use %s agree with it',
  async (setting) => {
    expect(new Set(await agreements(setting, setting))).toEqual(new Set([true]));
  },
);

test('nodes that use any other sizes never agree', async () => {
  for (const declared of safe.map(textOf)) {
    for (const used of flexible.map(textOf).filter((other) => other !== declared)) {
      const answers = await agreements(declared, used);
      expect(answers.every(Boolean), `declared ${declared}, used ${used}`).toBe(false);
    }
  }
});

test('nodes that never change their leader contradict the prediction', async () => {
  expect(await agreements('5/4/2', '5/4/2', { electionMs: Infinity })).toEqual([true, true, false]);
});

test('a slow election is awaited, also where it must not happen', async () => {
  expect(await agreements('5/4/2', '5/3/2', { electionMs: 12_000 })).toEqual([true, true, true, false]);
});

test('leaders that keep replacing each other spoil the measurement', async () => {
  await expect(agreements('5/4/2', '5/4/2', { termMs: 300 })).rejects.toThrow('the leader kept changing');
});

test('a node that ends by itself spoils the measurement', async () => {
  const exits = [{ node: 'n3', atNs: 0, status: 'exit status 2', logTail: '' }];
  await expect(agreements('5/4/2', '5/4/2', { exits })).rejects.toThrow('n3 ended by itself: exit status 2');
});

test.each([
  ['5/3/3/4', 200, [true, true]],
  ['5/3/3/3', 200, [true, false]],
  ['5/3/3/5', 200, [false, true]],
  ['5/3/3/4', 0, [null, null]],
  ['5/3/3/4', null, [null, null]],
])('the fast path of 5/3/3/4 on nodes that use %s (logged votes: %s)', async (used, votes, expected) => {
  const answers = [];
  for (const predicted of ['progress', 'no progress'] as const) {
    const { observed, isFast } = modelOf(used);
    const facts = () => (votes === null ? {} : { claims: { votes, fastChoices: isFast() ? votes / 4 : 0 } });
    const profile = { audit: async () => ({ facts: facts() }) as never };
    const [cluster, load] = [{ collect: async () => [] } as never, { invoked: 5 } as never];
    const parts = { hasClaims: true, observed, profile, cluster, load, signal };
    const [row] = await observeFast({ system: sized('5/3/3/4'), predicted, ...parts });
    answers.push(row?.agrees);
  }
  expect(answers).toEqual(expected);
});

import { expect, test } from 'vitest';
import type { Cluster } from '#interfaces';
import { equalNodes, HeldMessages } from '#nemesis';
import { sizes } from '../certify/testing/sizes.ts';
import { observeFast } from './observe-fast.ts';
import { type MeasuredCluster, ObservedCluster } from './observed-cluster.ts';

const signal = new AbortController().signal;
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const leader = 'n5';

/** Who asks the acceptors, who counts their votes, and how many it needs. `asksAll` false: it asks only as many living nodes as it needs. */
type Round = Readonly<Record<'asker' | 'counter', 'proposer' | 'leader'> & { votes: number; asksAll?: boolean }>;

const direct = (votes: number): Round => ({ asker: 'proposer', counter: 'proposer', votes });
const toLeader = (votes: number): Round => ({ asker: 'proposer', counter: 'leader', votes });
const classic = (votes: number): Round => ({ asker: 'leader', counter: 'leader', votes });
const broadcast = (votes: number): Round => ({ asker: 'leader', counter: 'proposer', votes });

/** Nodes that use the first of these rounds for which enough of them live. Their messages take no time. */
function modelOf(rounds: readonly Round[], hasLeader: boolean) {
  const state = { nowMs: 0, alive: nodes };
  const gate = new HeldMessages(() => {});
  const send = (from: string, to: string, deliver: () => void): void => {
    if (gate.holds(from, to)) gate.add({ from, to, connection: null, deliver });
    else deliver();
  };
  const round = (): Round | undefined => rounds.find(({ votes }) => votes <= state.alive.length);
  const repeatWrite = (proposer: string): Promise<boolean> =>
    new Promise((resolve) => {
      const { asker, counter, votes, asksAll = true } = round() ?? classic(Infinity);
      const named = { proposer, leader };
      let count = 0;
      const onVote = (): void => void (++count === votes && send(named[counter], proposer, () => resolve(true)));
      send(proposer, named[asker], () => {
        for (const node of state.alive.slice(0, asksAll ? Infinity : votes))
          send(named[asker], node, () => send(node, named[counter], onVote));
      });
    });
  const sleep = async (ms: number): Promise<void> => {
    state.nowMs += ms;
    await new Promise(setImmediate);
  };
  const inject = async (fault: Readonly<{ nodes: readonly string[] }>) => {
    state.alive = state.alive.filter((node) => !fault.nodes.includes(node));
    return { probe: async () => ({ effective: true }) };
  };
  const cluster = {
    ...equalNodes(nodes),
    gate,
    clock: { nowNs: () => state.nowMs * 1e6, sleep },
    addFault: inject,
    status: async (node: string) => ({ node, leads: node === leader }),
    unexpectedExits: () => [],
  } as unknown as Cluster & MeasuredCluster;
  const countFromNow = () => () => ({ invoked: 100, written: round() === undefined ? 0 : 100 });
  const load = { lastError: null, isHeld: false, invoked: 0, countFromNow, repeatWrite };
  return { cluster, load, observed: new ObservedCluster(cluster, load, signal, hasLeader) };
}

async function answers(setting: string, rounds: readonly Round[], hasLeader: boolean): Promise<string> {
  const rows = [];
  for (const predicted of ['progress', 'no progress'] as const) {
    const given = { system: sizes(setting), predicted, hasClaims: false, profile: {} as never, signal };
    rows.push(...(await observeFast({ ...given, ...modelOf(rounds, hasLeader) })));
  }
  return rows.map(({ agrees, isHidden }) => (isHidden === true ? 'hidden' : agrees)).join(' ');
}

test.each([
  ['the follower counts the votes', '5/3/3/4', [direct(4), classic(3)], 'true true'],
  ['the leader counts the votes', '5/3/3/4', [toLeader(4), classic(3)], 'true true'],
  ['a classic round needs only the leader and the follower', '5/4/2/4', [toLeader(4), broadcast(2)], 'true true'],
  ['a classic round needs only the leader', '5/5/1/3', [direct(3), classic(1)], 'true true'],
  ['a fast round takes too few votes', '5/3/3/4', [direct(3)], 'true false'],
  ['a fast round takes too many votes', '5/3/3/4', [toLeader(5), classic(3)], 'false true'],
  ['a collision may stop a fast quorum that is no phase-1 quorum', '5/5/1/3', [direct(4)], 'hidden true'],
  ['such a round takes too few votes', '5/5/3/4', [direct(3)], 'false false'],
  ['too few votes may have been recovered', '5/4/2/4', [toLeader(3)], 'hidden hidden'],
  ['no round is fast', '5/3/3/4', [classic(3)], 'hidden hidden'],
  ['a classic round waits for a fast quorum', '5/3/3/4', [broadcast(4)], 'hidden hidden'],
  ['a classic round is as short as a fast one', '5/4/2/4', [broadcast(2)], 'hidden hidden'],
])('with a leader, if %s', async (_, setting, rounds, expected) => {
  expect(await answers(setting, rounds, true)).toBe(expected);
});

test.each([
  ['one round trip needs a fast quorum', '5/3/3/4', [direct(4), direct(3)], 'true true'],
  ['a prepared proposer needs a classic quorum', '5/3/3/4', [direct(3)], 'hidden hidden'],
  ['it asks only that quorum', '5/3/3/4', [{ ...direct(3), asksAll: false }], 'hidden hidden'],
  ['a classic quorum is as large as a fast one', '5/3/4/4', [direct(4)], 'hidden hidden'],
  ['the round trip may be that of phase 1', '5/4/2/4', [direct(4)], 'hidden hidden'],
])('without a leader, if %s', async (_, setting, rounds, expected) => {
  expect(await answers(setting, rounds, false)).toBe(expected);
});

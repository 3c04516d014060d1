import { describe, expect, test } from 'vitest';
import type { QuorumNode, QuorumSystem, QuorumsFault } from '#interfaces';
import { standaloneClock } from '../../../cluster-node/simulator/environment/virtual-clock.ts';
import { BegunFaults, type PreparedFault } from './begun-faults.ts';
import { QuorumChangeFault } from './quorum-change-fault.ts';
import { QuorumChanger } from './quorum-changer.ts';

const { signal } = new AbortController();
const from: QuorumSystem = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: null };
const to: QuorumSystem = { ...from, phase1: 3, classic: 1 };
const fault: QuorumsFault = { kind: 'quorums', text: 'N=3 L=3 R=1', from, to, during: null };

type Weakness = 'changes nothing' | 'decides nothing' | 'loses the response' | null;

/** A cluster whose quorums change at once, unless it is blocked. */
class TestCluster {
  readonly changes: QuorumSystem[] = [];
  faults: BegunFaults | null = null;
  isBlocked = false;
  weakness: Weakness = null;
  /** The number of status requests. */
  asked = 0;
  #decisions = 0;

  readonly nodes: readonly QuorumNode[] = ['n1', 'n2'].map((node, place) => ({
    node,
    known: async () => {
      this.asked += 1;
      if (this.weakness !== 'decides nothing') this.#decisions += 1;
      const number = this.changes.length;
      return {
        system: this.changes.at(-1) ?? from,
        number,
        isSettled: true,
        numberInUse: number,
        leads: place === 0,
        decisions: this.#decisions,
      };
    },
    change: async (system) => {
      if (this.isBlocked) return { kind: 'refused', reason: 'too few nodes are up' };
      if (this.weakness !== 'changes nothing') this.changes.push(system);
      if (this.weakness === 'loses the response') return { kind: 'unknown', reason: 'no response' };
      return { kind: 'changed', number: this.changes.length };
    },
  }));

  inject(changed: Partial<QuorumsFault> = {}, prepare = (): PreparedFault => expect.fail('there is no other fault')) {
    const clock = standaloneClock();
    const changer = new QuorumChanger(this.nodes, clock);
    this.faults = new BegunFaults({
      quorums: () => new QuorumChangeFault({ fault: { ...fault, ...changed }, changer, clock, prepare }),
    });
    return this.faults.inject(fault, signal);
  }
}

describe('a quorum change', () => {
  test('is confirmed by decisions under the new quorums, and then reverted', async () => {
    const cluster = new TestCluster();
    const active = await cluster.inject();
    expect(await active.probe(signal)).toMatchObject({ effective: true, healed: false });
    await active.heal(signal);
    expect(await active.probe(signal)).toMatchObject({ effective: false, healed: true });
    expect(cluster.changes).toEqual([to, from]);
  });

  test.each<Weakness>(['changes nothing', 'decides nothing'])(
    'has no effect in a cluster that %s',
    async (weakness) => {
      const cluster = new TestCluster();
      cluster.weakness = weakness;
      expect(await (await cluster.inject()).probe(signal)).toMatchObject({ effective: false });
    },
  );

  test('is not healed if the cluster does not revert it', async () => {
    const cluster = new TestCluster();
    const active = await cluster.inject();
    cluster.weakness = 'changes nothing';
    await active.heal(signal);
    expect(await active.probe(signal)).toMatchObject({ effective: false, healed: false });
  });

  test('does not block the run, and continues in the background', async () => {
    const cluster = new TestCluster();
    const active = await cluster.inject();
    cluster.isBlocked = true;
    await active.heal(signal);
    expect(cluster.changes).toEqual([to]);
    cluster.isBlocked = false;
    expect(await active.probe(signal)).toMatchObject({ healed: true });
    expect(cluster.changes).toEqual([to, from]);
  });

  test.each(['audit', 'final heal'])(
    'that is stuck contacts no node after the %s, when the links close',
    async (last) => {
      const cluster = new TestCluster();
      const active = await cluster.inject();
      cluster.isBlocked = true;
      if (last === 'audit') {
        await active.heal(signal);
        expect(await active.probe(signal)).toMatchObject({ healed: false });
      } else await cluster.faults?.healAll(signal);
      const { asked } = cluster;
      // The background work of the changer takes one step in each turn of the event loop.
      for (let turn = 0; turn < 10; turn += 1) await new Promise(setImmediate);
      expect(cluster.asked).toBe(asked);
    },
  );

  test('is retried while an earlier request may still take effect', async () => {
    const cluster = new TestCluster();
    cluster.weakness = 'loses the response';
    const active = await cluster.inject();
    cluster.weakness = null;
    await active.heal(signal);
    expect(cluster.changes.slice(0, 2)).toEqual([to, to]);
    expect(cluster.changes.at(-1)).toEqual(from);
  });

  test('starts, in both directions, while another fault is active', async () => {
    const cluster = new TestCluster();
    const seen: string[] = [];
    const during = { kind: 'kill', nodes: ['n2'] } as const;
    const prepare = (): PreparedFault => ({
      fault: during,
      begin: async () => void seen.push(`begins after ${cluster.changes.length}`),
      heal: async () => void seen.push(`ends after ${cluster.changes.length}`),
      probe: () => expect.fail('it is too short'),
    });
    const active = await cluster.inject({ during }, prepare);
    await active.heal(signal);
    expect(seen).toEqual(['begins after 0', 'ends after 1', 'begins after 1', 'ends after 2']);
  });
});

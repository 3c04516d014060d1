import { expect, test } from 'vitest';
import { type ProtocolOptions } from '#cluster-node';
import { runScenario } from './run-scenario.ts';
import type { SimScenario } from './sim-scenario.ts';

const atMs = 1_000;

/**
 * The leader n1 is 50 ms away from the other nodes, which are 5 ms from each other. n2 and n5 write at the same time. n2 and n3
 * vote for one command and n4 and n5 for the other.
 */
function collision(recovery: ProtocolOptions['recovery']): SimScenario {
  return {
    version: 2,
    because: 'two homes write at once, far from the leader',
    seed: 1,
    system: { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 },
    reads: 'log',
    onBrokenPick: 'stop',
    roundsBy: 'timeouts',
    protocol: { votes: 'everybody', recovery, firstLeader: 'first-node' },
    mutant: null,
    network: { delayMinMs: 5, delayMaxMs: 5, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: 0.1, syncMaxMs: 0.1 },
    clockRates: {},
    operations: ['n2', 'n5'].map((node, client) => ({ atMs, client, node, f: 'write', key: 'x', value: client })),
    faults: [],
    messages: [
      { match: { from: 'n1' }, action: { kind: 'delay', byMs: 45 } },
      { match: { to: 'n1' }, action: { kind: 'delay', byMs: 45 } },
      { match: { kind: 'propose', from: 'n2', to: 'n4' }, action: { kind: 'delay', byMs: 1 } },
    ],
    healAtMs: 2_000,
    settleMs: 10_000,
    lostForGood: [],
  };
}

/** The times until the two writes were answered, in order. */
function answeredAfterMs(recovery: ProtocolOptions['recovery']): readonly number[] {
  const times: number[] = [];
  const { violation } = runScenario(collision(recovery), {
    observer: { observe: ({ kind }, { nowMs }) => void (kind === 'answered' && times.push(nowMs - atMs)) },
  });
  expect(violation).toBeNull();
  return times;
}

test('acceptors recover from a collision in three message delays, without waiting for a distant leader', () => {
  const [first = 0, second = 0] = answeredAfterMs('uncoordinated');
  expect(first).toBeGreaterThan(3 * 5);
  expect(second).toBeLessThan(3 * 5 + 2);
});

test('a distant coordinator recovers in two long and two short message delays', () => {
  const [first = 0, second = 0] = answeredAfterMs('coordinated');
  expect(first).toBeGreaterThan(2 * 50 + 2 * 5);
  expect(second).toBeLessThan(2 * 50 + 2 * 5 + 2);
});

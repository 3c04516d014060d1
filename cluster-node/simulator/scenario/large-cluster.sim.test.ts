import { expect, test } from 'vitest';
import { parseScenario, runScenario } from './index.ts';

test('the leader of a fast round need not know that 28 nodes settle every collision', () => {
  const scenario = parseScenario({
    version: 2,
    system: { system: 'cardinality', nodes: 31, phase1: 29, classic: 15, fast: 30 },
    protocol: { firstLeader: 'first-node' },
    because: 'three nodes fall silent',
    seed: 1,
    reads: 'index',
    onBrokenPick: 'stop',
    roundsBy: 'timeouts',
    mutant: null,
    network: { delayMinMs: 0.1, delayMaxMs: 10, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: 0.1, syncMaxMs: 0.3, garbled: 0 },
    clockRates: {},
    operations: [],
    messages: [],
    settleMs: 5000,
    lostForGood: [],
    faults: ['n9', 'n11', 'n12'].map((node) => ({ atMs: 800, kind: 'isolate', node, direction: 'out', forMs: 700 })),
    healAtMs: 1500,
  });
  expect(runScenario(scenario).violation).toBeNull();
});

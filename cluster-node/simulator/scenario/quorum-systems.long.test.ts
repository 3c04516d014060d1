import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { paxosRules, type Rules } from '#cluster-node';
import { type NodeSet, parseQuorumSystem, type QuorumSystem } from '#quorums';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';
import { total } from './testing/swarm.ts';

const examples = join(import.meta.dirname, '../../../examples');
const files = readdirSync(examples).filter((name) => name.endsWith('.json'));
const seeds = 30;

describe('quorums that are not defined by size', () => {
  test.each(files)(`from %s survive ${seeds} seeds of faults, with fast and classic decisions`, (file) => {
    const system = parseQuorumSystem(JSON.parse(readFileSync(join(examples, file), 'utf8')));
    const outcomes = Array.from({ length: seeds }, (_, seed) =>
      runScenario(drawScenario(seed, { system, reads: 'log' })),
    );
    expect(outcomes.filter(({ violation }) => violation !== null)).toEqual([]);
    expect(total(outcomes, 'fast commit')).toBeGreaterThan(seeds);
    expect(total(outcomes, 'classic commit')).toBeGreaterThan(seeds);
  });

  test.each(files)('from %s support index reads and lease reads', (file) => {
    const system = parseQuorumSystem(JSON.parse(readFileSync(join(examples, file), 'utf8')));
    for (const reads of ['index', 'lease'] as const) {
      for (let seed = 0; seed < 10; seed += 1) {
        expect(runScenario(drawScenario(seed, { system, reads })).violation).toBeNull();
      }
    }
  });

  test('are caught if unsafe: two single-column fast quorums have no common node in a row', () => {
    const quorums: QuorumSystem = { kind: 'grid', rows: 2, columns: 3, fastColumns: 1 };
    expect(isConvicted(quorums, paxosRules)).toBe(true);
  });
});

/** Simulates a bug in `quorumFamily`. The oracles still use the real quorum system. */
describe('a family that accepts too few nodes as a quorum is caught', () => {
  const sabotages: Readonly<Record<string, Rules['quorums']>> = {
    'phase-1': (family) => ({ ...family, isPhase1: oneMissing(family.nodes, (set) => family.isPhase1(set)) }),
    classic: (family) => ({ ...family, isClassic: oneMissing(family.nodes, (set) => family.isClassic(set)) }),
    fast: (family) => ({ ...family, isFast: oneMissing(family.nodes, (set) => family.isFast(set)) }),
  };

  test.each(files.flatMap((file) => Object.keys(sabotages).map((kind) => [file, kind] as const)))(
    '%s, %s quorums',
    (file, kind) => {
      const sabotaged = sabotages[kind] ?? paxosRules.quorums;
      expect(
        isConvicted(parseQuorumSystem(JSON.parse(readFileSync(join(examples, file), 'utf8'))), {
          ...paxosRules,
          quorums: sabotaged,
        }),
      ).toBe(true);
    },
  );
});

/** Accepts the sets that are quorums or lack only one node. */
function oneMissing(nodes: number, isQuorum: (set: NodeSet) => boolean): (set: NodeSet) => boolean {
  const everyNode = Array.from({ length: nodes }, (_, node) => node);
  return (set) => everyNode.some((node) => isQuorum(set | (1 << node)));
}

function isConvicted(system: QuorumSystem, rules: Rules): boolean {
  for (let seed = 1; seed <= 300; seed += 1) {
    const scenario = drawScenario(seed, { system, reads: 'log', onBrokenPick: 'choose' });
    const judge = runScenario(scenario, { rules }).violation?.judge;
    if (judge === 'agreement' || judge === 'picking') return true;
  }
  return false;
}

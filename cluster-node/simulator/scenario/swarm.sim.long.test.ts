import { describe, expect, inject, test } from 'vitest';
import { drawScenario } from './draw-scenario.ts';
import { protocols } from './draw-system.ts';
import { runScenario } from './run-scenario.ts';
import { swarm, total } from './testing/swarm.ts';

const unsafe = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 2 } as const;

describe('a swarm of simulated clusters', () => {
  test.each(['index', 'lease'] as const)(
    'serves linearizable reads by %s, despite clock faults and restarts',
    (reads) => {
      const outcomes = protocols.flatMap((protocol) =>
        swarm(4 * inject('effort'), { protocol, reads, operations: 150 }),
      );
      expect(outcomes.filter(({ violation }) => violation !== null)).toEqual([]);
      expect(total(outcomes, 'lease read') > 0).toBe(reads === 'lease');
    },
  );

  test('survives faults with quorums that are not defined by size', () => {
    const system = { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 } as const;
    const outcomes = swarm(10, { system, reads: 'log' });
    expect(outcomes.filter(({ violation }) => violation !== null)).toEqual([]);
    expect(total(outcomes, 'fast commit')).toBeGreaterThan(0);
    expect(total(outcomes, 'classic commit')).toBeGreaterThan(0);
  });

  test('decides over half of the instances in fast rounds when commands rarely race', () => {
    const outcomes = swarm(20, { protocol: 'fast-flexible', faults: 'none', reads: 'log' });
    expect(total(outcomes, 'fast commit')).toBeGreaterThan(total(outcomes, 'classic commit'));
  });

  test('has a violation at 3/2/2/2, where two fast quorums and a phase-1 quorum need not intersect', () => {
    const judges = swarm(40, { system: unsafe, onBrokenPick: 'choose' }).map(({ violation }) => violation?.judge);
    expect(judges.some((judge) => judge === 'picking' || judge === 'agreement')).toBe(true);
  });

  test('stops with an alarm at 3/2/2/2 when a coordinator does not choose between two values', () => {
    const violations = swarm(40, { system: unsafe, onBrokenPick: 'stop' }).map(({ violation }) => violation);
    expect(violations.some((violation) => violation?.judge === 'halt' && violation.message.includes('alarm'))).toBe(
      true,
    );
  });
});

describe('a seed', () => {
  test('gives the same run, event for event', () => {
    const scenario = drawScenario(7, { operations: 300 });
    expect(drawScenario(7, { operations: 300 })).toEqual(scenario);
    expect(runScenario(scenario)).toEqual(runScenario(scenario));
  });

  test('gives the same run with or without oracles and observers', () => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const scenario = drawScenario(seed);
      const { hash } = runScenario(scenario);
      expect(runScenario(scenario, { oracles: 'off' }).hash).toBe(hash);
      expect(runScenario(scenario, { observer: { observe: () => {} } }).hash).toBe(hash);
    }
  });

  test('gives a run with multi-part reports if a part holds few votes', () => {
    const scenario = drawScenario(4);
    expect(runScenario(scenario).coverage).not.toHaveProperty('phase 1 in parts');
    expect(runScenario({ ...scenario, votesPerPart: 1 }).coverage).toHaveProperty('phase 1 in parts');
  });

  test('gives a different run from the next seed', () => {
    const scenario = drawScenario(7);
    expect(runScenario({ ...scenario, seed: 8 }).hash).not.toBe(runScenario(scenario).hash);
  });

  test('gives a run that can be stopped at any event and checked up to that point', () => {
    const scenario = drawScenario(7);
    const { events, hash } = runScenario(scenario, { until: 500 });
    expect(events).toBe(500);
    expect(runScenario(scenario, { until: 500 }).hash).toBe(hash);
    expect(runScenario(scenario, { until: 501 }).hash).not.toBe(hash);
  });
});

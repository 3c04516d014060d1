import { describe, expect, test } from 'vitest';
import { situations } from './coverage.ts';
import { protocols } from './draw-system.ts';
import { swarm, total } from './testing/swarm.ts';

const seeds = 60;

describe('a swarm of simulated clusters', () => {
  test.each(protocols)(`of %s survives ${seeds} seeds of faults, with the oracles after every event`, (protocol) => {
    const outcomes = swarm(seeds, { protocol });
    expect(outcomes.filter(({ violation }) => violation !== null)).toEqual([]);
    expect(total(outcomes, 'crash')).toBeGreaterThan(seeds / 2);
    expect(outcomes.reduce((sum, { operations }) => sum + operations.ok, 0)).toBeGreaterThan(seeds * 10);
  });

  test('reaches every named situation', () => {
    const outcomes = [...swarm(150), ...swarm(20, { operations: 1_000 })];
    const met = Object.keys(situations).filter((name) => outcomes.some(({ coverage }) => (coverage[name] ?? 0) > 0));
    expect(met).toEqual(Object.keys(situations));
  });
});

import { expect, test } from 'vitest';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';

const system = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 } as const;
const scenarios = [1, 2, 3, 4, 5].map((seed) => drawScenario(seed, { system, reads: 'index', operations: 200 }));

test('random scenarios catch a node that executes an instance that is not vouched for', () => {
  const violations = scenarios.map((one) => runScenario({ ...one, mutant: 'open-instance-vouched' }).violation);
  expect(violations.map((violation) => violation?.message)).toContainEqual(
    expect.stringContaining('no coordinator announced it'),
  );
});

import { expect, test } from 'vitest';
import { upgradeScenario } from './scenario.ts';

test.each([
  [
    { version: 1, seed: 4 },
    { version: 2, seed: 4 },
  ],
  [{ version: 3 }, { version: 3 }],
  [null, null],
])('the scenario %j is read as %j', (stored, upgraded) => {
  expect(upgradeScenario(stored, Error)).toEqual(upgraded);
});

test('a schedule becomes a scenario in which only its messages arrive, in their order', () => {
  const steps = [
    { kind: 'begin', round: 1, roundKind: 'fast', coordinator: 'n1' },
    { kind: 'invoke', contender: 'x', node: 'n2' },
    { kind: 'answered', contender: 'x', node: 'n2' },
    { kind: 'deliver', message: 'phase2b', round: 1, value: 'x', from: ['n1', 'n2'], to: ['n2'] },
  ];
  expect(upgradeScenario({ version: 1, nodes: ['n1', 'n2'], steps }, Error)).toMatchObject({
    version: 2,
    faults: [{ atMs: 10, kind: 'begin-round', node: 'n1', roundKind: 'fast' }],
    operations: [{ atMs: 20, node: 'n2', f: 'cas', value: [null, 'x'] }],
    messages: [
      {
        match: { kind: 'phase2b', from: 'n1', to: 'n2', round: { owner: 'n1' }, writes: 'x' },
        action: { kind: 'hold', untilMs: 30 },
      },
      { match: { untilMs: 60 }, action: { kind: 'drop' } },
    ],
  });
});

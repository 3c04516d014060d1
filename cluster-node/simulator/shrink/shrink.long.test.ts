import { describe, expect, test } from 'vitest';
import { mutants } from '#cluster-node';
import { simulate } from '../hunt/simulate.ts';
import { convicting, shrunk } from './testing/shrunk.ts';

describe('shrinking', () => {
  const typical = [...mutants.values()].filter(({ number }) => [2, 8, 16, 18, 20].includes(number));

  test.each(typical)('reduces mutant $number, $name, to a few operations, faults and messages', async (mutant) => {
    const scenario = convicting(mutant, 200);
    const small = await shrunk(scenario);
    expect(small?.isMinimal).toBe(true);
    expect(small?.scenario.operations.length).toBeLessThanOrEqual(12);
    const { faults = [], messages = [] } = small?.scenario ?? {};
    expect(faults.length + messages.length).toBeLessThanOrEqual(6);
    expect(small?.outcome.violation?.fingerprint).toBe(simulate(scenario).violation?.fingerprint);
  });
});

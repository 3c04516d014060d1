import { describe, expect, test } from 'vitest';
import { mutantNamed } from '#cluster-node';
import { simulate } from '../hunt/simulate.ts';
import { drawScenario, parseScenario, type SimScenario, scenarioText } from '../scenario/index.ts';
import { convicting, shrunk } from './testing/shrunk.ts';

describe('shrinking', () => {
  test('returns a minimal scenario that fails again at the same event', async () => {
    const mutant = mutantNamed('no-k2a');
    const small = await shrunk(convicting(mutant, 40));
    if (small === null) throw new Error('it fails');
    expect(simulate(parseScenario(JSON.parse(scenarioText(small.scenario))))).toEqual(small.outcome);
    const { scenario, outcome } = small;
    const fails = (candidate: SimScenario): boolean =>
      simulate(candidate).violation?.fingerprint === outcome.violation?.fingerprint;
    for (const key of ['operations', 'faults', 'messages'] as const) {
      for (const place of scenario[key].keys()) {
        expect(
          fails({ ...scenario, [key]: scenario[key].filter((_, other) => other !== place) }),
          `${key} ${place}`,
        ).toBe(false);
      }
    }
  });

  test('reduces a violation that only clients see: a stale read', async () => {
    for (let seed = 1; seed <= 100; seed += 1) {
      const scenario = drawScenario(seed, { reads: 'local', protocol: 'classic' });
      if (simulate(scenario).violation?.judge !== 'linearizability') continue;
      const small = await shrunk(scenario);
      expect(small?.outcome.violation?.judge).toBe('linearizability');
      expect(small?.scenario.operations.length).toBeLessThanOrEqual(12);
      return;
    }
    expect.unreachable('no seed has a stale local read');
  });

  test('returns null for a run that does not fail', async () => {
    expect(await shrunk(drawScenario(1))).toBeNull();
  });

  test('returns a failing scenario when interrupted', async () => {
    const mutant = mutantNamed('no-k2a');
    const scenario = convicting(mutant, 40);
    const small = await shrunk(scenario, AbortSignal.abort());
    expect(small?.isMinimal).toBe(false);
    expect(small?.outcome.violation?.fingerprint).toBe(simulate(scenario).violation?.fingerprint);
  });
});

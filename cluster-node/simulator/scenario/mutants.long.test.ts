import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Mutant, mutantNamed } from '#cluster-node';
import { setInvariants } from '#foundation';
import { drawScenario } from './draw-scenario.ts';
import { runScenario } from './run-scenario.ts';
import { convictingJudges, type SimViolation } from './sim-outcome.ts';

const seedsMax = 500;
/** The mutants that a random scenario is enough to catch. */
const names = [
  'unsynced-vote',
  'stale-accept',
  'highest-round-without-o4',
  'o4-needs-visible-quorum',
  'no-k2a',
  'fast-too-small',
  'recovery-too-small',
  'recovery-in-same-round',
  'learner-mixes-rounds',
  'lease-without-margin',
  'lease-on-wall-clock',
  'lease-forgotten',
  'amnesia',
];

/** A broken node may also stop or stall. Only judges that name the broken rule count. */
function firstConviction({ rules, system, reads = 'log' }: Mutant): SimViolation | null {
  for (let seed = 1; seed <= seedsMax; seed += 1) {
    const scenario = drawScenario(seed, { system, reads, onBrokenPick: 'choose' });
    const { violation } = runScenario(scenario, { rules });
    if (violation !== null && convictingJudges.has(violation.judge)) return violation;
  }
  return null;
}

describe('checking simulated clusters', () => {
  beforeAll(() => setInvariants(false));
  afterAll(() => setInvariants(true));

  test.each(names)(`catches %s within ${seedsMax} seeds`, (name) => {
    expect(firstConviction(mutantNamed(name))).not.toBeNull();
  });

  test.each([
    ['snapshot-without-sessions', 'snapshot'],
    ['snapshot-resets-acceptor', 'regression'],
    ['earlier-recovery-report', 'picking'],
    ['open-instance-vouched', 'reads'],
  ])('catches %s in the scenarios of a default hunt', (name, judge) => {
    const seeds = Array.from({ length: seedsMax }, (_, index) => index + 1);
    const judgeOf = (seed: number) => runScenario({ ...drawScenario(seed), mutant: name }).violation?.judge;
    expect(seeds.some((seed) => judgeOf(seed) === judge)).toBe(true);
  });

  test.each(names)('finds no violation in the correct protocol with the settings of %s', (name) => {
    const { system, reads = 'log' } = mutantNamed(name);
    for (let seed = 1; seed <= 30; seed += 1) {
      expect(runScenario(drawScenario(seed, { system, reads })).violation).toBeNull();
    }
  });
});

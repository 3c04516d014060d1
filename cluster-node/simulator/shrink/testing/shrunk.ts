import type { Mutant } from '#cluster-node';
import { SystemClock } from '#foundation';
import { simulate } from '../../hunt/simulate.ts';
import { convictingJudges, drawScenario, type SimScenario } from '../../scenario/index.ts';
import { type Shrunk, shrink } from '../shrink.ts';

/** Shrinks a scenario as `ballotproof shrink` does; null: it does not fail. */
export function shrunk(scenario: SimScenario, stop?: AbortSignal): Promise<Shrunk | null> {
  return shrink({
    scenario,
    clock: new SystemClock(),
    timeLimitMs: 120_000,
    stop: stop ?? new AbortController().signal,
    observe: () => undefined,
  });
}

/** The first drawn scenario with `operations` operations that catches a mutant. */
export function convicting({ name, system, reads = 'log' }: Mutant, operations: number): SimScenario {
  for (let seed = 1; seed <= 500; seed += 1) {
    const scenario = drawScenario(seed, { operations, system, reads, mutant: name, onBrokenPick: 'choose' });
    const { violation } = simulate(scenario);
    if (violation !== null && convictingJudges.has(violation.judge)) return scenario;
  }
  throw new Error(`${name} is not convicted`);
}

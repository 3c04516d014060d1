import { mutantNamed } from '#cluster-node';
import { invariant, SystemClock } from '#foundation';
import { simulate } from '../hunt/simulate.ts';
import { type DrawOptions, drawScenario, type SimScenario, type SimViolation } from '../scenario/index.ts';
import { shrink } from '../shrink/shrink.ts';
import { type Conviction, convictionIn, type Witnesses } from './conviction.ts';
import { directedScenarios } from './directed/index.ts';

/** A task for a thread. `control` runs the correct protocol with seeds 1 to `seeds`. */
export type MutantTask = Readonly<{ mutant: string }> &
  (
    | Readonly<{ kind: 'directed' }>
    | Readonly<{ kind: 'swarm'; witnesses: Witnesses; seeds: number }>
    | Readonly<{ kind: 'control'; seeds: number }>
    /** `seed`: the random scenario that caught the mutant. null: the directed one. */
    | Readonly<{ kind: 'shrink'; seed: number | null }>
  );

/** The result of the directed scenario. `control`: a violation of the correct protocol in the same scenario. */
export type DirectedResult = Readonly<{
  byEverybody: Conviction | null;
  byClients: Conviction | null;
  control: SimViolation | null;
}>;

/** The number of seeds until the mutant was caught, or the number that it survived. */
export type SwarmResult = Readonly<{ seeds: number; conviction: Conviction | null }>;

export type ControlResult = Readonly<{ seeds: number; violation: (SimViolation & { seed: number }) | null }>;

/**
 * The size of a reduced scenario. `isMinimal` is false if the maximum number of runs was reached before the scenario
 * was minimal.
 */
export type ShrunkSize = Readonly<{ operations: number; faults: number; messages: number; isMinimal: boolean }>;

/** Runs in a thread of a pool. */
export function runDirected({ mutant }: MutantTask): DirectedResult {
  const scenario = directedScenarioOf(mutant);
  return {
    byEverybody: convictionIn(scenario, 'everybody'),
    byClients: convictionIn(scenario, 'clients'),
    control: simulate({ ...scenario, mutant: null }).violation,
  };
}

/** Runs in a thread of a pool. Tries seeds until one catches the mutant. */
export function runSwarm({ mutant, witnesses, seeds }: Extract<MutantTask, { kind: 'swarm' }>): SwarmResult {
  for (let seed = 1; seed <= seeds; seed += 1) {
    const conviction = convictionIn(drawnScenarioOf(mutant, seed), witnesses);
    if (conviction !== null) return { seeds: seed, conviction };
  }
  return { seeds, conviction: null };
}

/** Runs in a thread of a pool. The correct protocol must pass all seeds. */
export function runControl({ mutant, seeds }: Extract<MutantTask, { kind: 'control' }>): ControlResult {
  const options = settingOf(mutant);
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { violation } = simulate(drawScenario(seed, options));
    if (violation !== null) return { seeds: seed, violation: { ...violation, seed } };
  }
  return { seeds, violation: null };
}

/** Runs in a thread of a pool. Reduces a scenario that catches the mutant. */
export async function runShrink({ mutant, seed }: Extract<MutantTask, { kind: 'shrink' }>): Promise<ShrunkSize> {
  const scenario = seed === null ? directedScenarioOf(mutant) : drawnScenarioOf(mutant, seed);
  const stop = new AbortController().signal;
  const observe = (): void => undefined;
  const shrunk = await shrink({ scenario, clock: new SystemClock(), ...shrinkLimits, stop, observe });
  invariant(shrunk !== null, 'the scenario that caught the mutant fails again', { mutant, seed });
  const { operations, faults, messages } = shrunk.scenario;
  return {
    operations: operations.length,
    faults: faults.length,
    messages: messages.length,
    isMinimal: shrunk.isMinimal,
  };
}

/** A small limit keeps the table fast. `ballotproof shrink` has more time. */
const shrinkLimits = { runsMax: 4_000, timeLimitMs: 60_000 } as const;

function directedScenarioOf(mutant: string): SimScenario {
  const scenario = directedScenarios().get(mutant);
  invariant(scenario !== undefined, 'every mutant has a directed scenario', { mutant });
  return scenario;
}

function drawnScenarioOf(mutant: string, seed: number): SimScenario {
  return drawScenario(seed, { ...settingOf(mutant), mutant });
}

/** Enough operations for a write, or a read of stale data, at the critical moment. */
const operationsIn = { log: 100, otherwise: 200 } as const;

function settingOf(name: string): DrawOptions {
  const mutant = mutantNamed(name);
  const { system, reads = 'log' } = mutant;
  const operations = reads === 'log' ? operationsIn.log : operationsIn.otherwise;
  return { system, reads, onBrokenPick: 'choose', operations };
}

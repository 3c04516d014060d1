import { expect, test } from 'vitest';
import { mutantNamed } from '#cluster-node';
import { SystemClock } from '#foundation';
import { simulate } from '../hunt/simulate.ts';
import { directedScenarios } from '../mutants/directed/index.ts';
import { drawScenario, type SimScenario } from '../scenario/index.ts';
import { ScenarioTrials, type TrialsRequest } from './trials.ts';

const drawn = (name: string, seed: number): SimScenario => {
  const mutant = mutantNamed(name);
  return drawScenario(seed, {
    system: mutant.system,
    reads: mutant.reads ?? 'log',
    mutant: name,
    onBrokenPick: 'choose',
  });
};

function directed(mutant: string): SimScenario {
  const scenario = directedScenarios().get(mutant);
  if (scenario === undefined) throw new Error(`${mutant} has a directed scenario`);
  return scenario;
}

function trialsOf(scenario: SimScenario, more: Pick<TrialsRequest, 'keeps' | 'runsMax'> = {}): ScenarioTrials {
  const { violation, events } = simulate(scenario);
  if (violation === null) throw new Error('the scenario did not fail');
  const stop = new AbortController().signal;
  return new ScenarioTrials({
    ...more,
    scenario,
    violation,
    events,
    clock: new SystemClock(),
    timeLimitMs: 60_000,
    stop,
    observe: () => undefined,
  });
}

test('a candidate that fails differently or not at all is rejected', async () => {
  const unsynced = drawn('unsynced-vote', 1);
  const trials = trialsOf(unsynced);
  const other = drawn('fast-too-small', 1);
  expect(simulate(other).violation).not.toBeNull();
  expect(await trials.accepts(other)).toBe(false);
  expect(await trials.accepts({ ...unsynced, mutant: null })).toBe(false);
  expect(trials.best).toBe(unsynced);
});

test('a candidate with the same failure is accepted; with "sooner" only if it fails earlier', async () => {
  const scenario = drawn('unsynced-vote', 3);
  const trials = trialsOf(scenario);
  const [first] = scenario.operations;
  if (first === undefined) throw new Error('the scenario has no operations');
  const later = { ...scenario, operations: [{ ...first, atMs: 2_500 }], healAtMs: 3_000 };
  expect(simulate(later).violation?.fingerprint).toBe(trials.violation.fingerprint);
  expect(await trials.accepts(later, 'sooner')).toBe(false);
  expect(await trials.accepts(later)).toBe(true);
  expect(await trials.accepts(scenario, 'sooner')).toBe(true);
  expect(trials.best).toBe(scenario);
});

test('a candidate with another fingerprint from the same oracle is rejected', async () => {
  const one = directed('no-k2a');
  const other = directed('any-though-constrained');
  expect([simulate(one), simulate(other)].map(({ violation }) => violation?.judge)).toEqual(['picking', 'picking']);
  const trials = trialsOf(one);
  expect(await trials.accepts(other)).toBe(false);
  expect(trials.best).toBe(one);
});

/** A scenario that fails. With only its first operation it fails too, but after healing. */
function unsyncedVote(): Readonly<{ scenario: SimScenario; healed: SimScenario }> {
  const scenario = drawn('unsynced-vote', 3);
  const [first] = scenario.operations;
  if (first === undefined) throw new Error('the scenario has no operations');
  return { scenario, healed: { ...scenario, operations: [{ ...first, atMs: 2_500 }], faults: [], healAtMs: 1_000 } };
}

test('with "unhealed", a candidate that fails after healing is rejected', async () => {
  const { scenario, healed } = unsyncedVote();
  const trials = trialsOf(scenario);
  expect(await trials.accepts(healed, 'unhealed')).toBe(false);
  expect(await trials.accepts(healed)).toBe(true);
});

test('a property that the best scenario has gained must hold for later candidates', async () => {
  const { scenario, healed } = unsyncedVote();
  const trials = trialsOf(scenario, { keeps: ({ operations }) => operations.length === 1 });
  expect(await trials.accepts({ ...scenario, settleMs: 9_000 })).toBe(true);
  expect(await trials.accepts(healed)).toBe(true);
  expect(await trials.accepts(scenario)).toBe(false);
  expect(trials.best).toBe(healed);
});

test('no candidate runs after the maximum number of runs', async () => {
  const { scenario, healed } = unsyncedVote();
  const trials = trialsOf(scenario, { runsMax: 1 });
  expect(trials.isOver).toBe(false);
  expect(await trials.accepts(healed)).toBe(true);
  expect([trials.isOver, trials.runs]).toEqual([true, 1]);
  expect(await trials.accepts(scenario)).toBe(false);
});

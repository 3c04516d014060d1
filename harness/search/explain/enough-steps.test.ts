import { expect, test } from 'vitest';
import type { RunPlan } from '../../plan/run-plan.ts';
import { EnoughSteps } from './enough-steps.ts';
import { lastEpisodes } from './fresh-plans.ts';
import { roundWords } from './step-words.ts';
import { densePlan, faultsOf, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

const stored = densePlan(
  [on('pause', 'n1'), on('pause', 'n2')],
  [on('stop', 'n1'), on('pause', 'n3'), on('pause', 'n2')],
  [on('pause', 'n1'), on('pause', 'n3'), on('kill', 'n2')],
);
const has = (plan: RunPlan, ...kinds: readonly string[]): boolean =>
  kinds.every((kind) => faultsOf(plan).some((fault) => fault.kind === kind));

async function searched(fails: (plan: RunPlan) => boolean, { budget = 100, workers = 1 } = {}) {
  const lab = modelLaboratory((plan) => (fails(plan) ? 'fails' : 'passes'), budget);
  const rounds = [0, 1].map((earlier) => lastEpisodes(stored, stepsOf(stored), earlier));
  const search = new EnoughSteps({ stored, rounds, last: 7, lab, workers });
  await search.find();
  await search.measure();
  return { search, plans: lab.plans };
}

test('keeps the steps that are needed, also those of an earlier episode', async () => {
  const { search } = await searched((plan) => has(plan, 'stop', 'kill'));
  expect(search.best?.round.live).toEqual([2, 7]);
  expect(search.best && roundWords(search.best.round, stored.nodes)).toEqual([
    'a clean stop of a node',
    'a kill of another node',
  ]);
});

test('names the steps in the order in which they took effect', () => {
  const round = { ...lastEpisodes(stored, stepsOf(stored), 0), live: [7, 5] };
  expect(roundWords(round, stored.nodes).map((words) => words.split(' of ')[0])).toEqual(['a kill', 'a pause']);
});

test('repeats the steps in one run, on other nodes each time', async () => {
  const { search } = await searched((plan) => has(plan, 'kill'));
  const faults = search.best === null ? [] : faultsOf(search.best.run.plan);
  expect([faults.length, search.best?.rounds]).toEqual([8, 8]);
  expect(faults.slice(0, 3)).toEqual([on('kill', 'n2'), on('kill', 'n3'), on('kill', 'n1')]);
});

test('measures with seeds that played no part in the choice', async () => {
  const { search, plans } = await searched((plan) => has(plan, 'kill') && plan.seed % 2 === 0);
  expect(new Set(plans.map(({ seed }) => seed)).size).toBe(plans.length);
  expect(
    search.measured
      .map(({ outcome }) => outcome)
      .toSorted()
      .join(),
  ).toBe('fails,fails,fails,fails,passes,passes,passes,passes');
});

test('drops the last step too if it was a coincidence', async () => {
  const { search } = await searched((plan) => has(plan, 'pause'));
  expect(search.best?.round.live).toEqual([6]);
});

test('names no steps if nothing fails in a fresh cluster', async () => {
  expect((await searched(() => false)).search).toMatchObject({ best: null, inVain: 4, measured: [] });
});

test('makes the same runs with any number of workers, and keeps near its budget', async () => {
  const [one, many] = await Promise.all(
    [1, 8].map((workers) => searched((plan) => has(plan, 'stop', 'kill'), { budget: 9, workers })),
  );
  expect(many?.plans).toEqual(one?.plans);
  expect(one?.plans.length).toBeLessThanOrEqual(10);
});

import { expect, test } from 'vitest';
import type { RunPlan, TestedSystem } from '#harness/plan';
import type { Laboratory } from '../../lab/laboratory.ts';
import { HuntRuns } from './hunt-runs.ts';

test('a run that is given up ends as at the time limit, so that it is still judged', async () => {
  const never = new AbortController().signal;
  const givenUp = new AbortController();
  const seen: (boolean | undefined)[] = [];
  const perform = async (_plan: unknown, _open: unknown, { timeUp, abandon }: Record<string, AbortSignal>) => {
    givenUp.abort();
    seen.push(timeUp?.aborted, abandon?.aborted);
    return {
      judged: null,
      attempt: { verdict: 'unknown', sentence: '', fingerprint: null, directory: null, tookMs: 1 },
    };
  };
  const context = { runner: { stop: never }, store: '', deadline: never } as ConstructorParameters<typeof HuntRuns>[2];
  const runs = new HuntRuns({} as TestedSystem, { perform } as unknown as Laboratory, context);
  const plan = { schedule: { kind: 'dense' }, seed: 1 } as RunPlan;
  const repetition = { matters: () => false, confirm: async () => null, givenUp: givenUp.signal };
  expect(await runs.twice(plan, repetition, never)).toBeNull();
  expect(seen).toEqual([true, false]);
});

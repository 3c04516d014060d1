import { expect, test } from 'vitest';
import { mixAnswers } from './testing/broken-clients.ts';
import { sabotagedRun } from './testing/sabotaged-run.ts';

// sabotaged-harness.long.test.ts has all kinds of sabotage, in the simulator.
test('real nodes contradict a harness that mixes up answers', async () => {
  const faults = { nemesis: 'partition:halves,kill', nemesisInterval: '5' };
  const asked = { environment: 'process', seed: '1', nodes: '3', timeLimit: '16', ...faults };
  const { judgement } = await sabotagedRun('register', asked, { connect: mixAnswers() });
  expect(judgement.verdict).toBe('unknown');
  expect(judgement.facts.contradictions.join('\n')).toContain('with a response that no node gave');
});

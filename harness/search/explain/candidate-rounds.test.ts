import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import { withReplaced } from '../lab/edit-plan.ts';
import type { BegunStep } from './begun-steps.ts';
import { candidateRounds } from './candidate-rounds.ts';
import { densePlan, on, stepsOf } from './testing/model-laboratory.ts';

const place = { kind: 'call', call: 'rename', files: 'data/*', stack: ['truncate'] } as const;
const call = { place, shown: place, isAfter: true, earlier: null };

function crash(files: string | null, ...nodes: readonly string[]): Fault {
  const rules = [{ call: 'rename', files, nth: 1, outcome: 'halt-after' }];
  return { kind: 'crash', variant: 'after-rename', ending: 'kill', rules, nodes } as unknown as Fault;
}

/** The last step of the first candidate, after a twin has shown that n1 suffices. */
function lastStepFor(files: string | null) {
  const whole = densePlan([on('pause', 'n2'), crash(files, 'n1', 'n2', 'n3')]);
  const plan = withReplaced(whole, 1, { on: 'nodes', target: null, fault: crash(files, 'n1') });
  const kept = stepsOf(plan);
  return candidateRounds(plan, kept, { step: kept[1] as BegunStep, call })[0]?.steps.at(-1)?.step;
}

test('a crash at any rename waits for the very call at which it has struck', () => {
  expect(lastStepFor(null)).toMatchObject({ plan: { fault: { rules: [{ place }] } } });
});

test('a crash at certain files keeps them, and waits on all its nodes again', () => {
  expect(lastStepFor('tmp-*')).toMatchObject({ plan: { fault: crash('tmp-*', 'n1', 'n2', 'n3') } });
});

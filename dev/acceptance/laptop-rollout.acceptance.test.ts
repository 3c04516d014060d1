import { test } from 'vitest';
import { expectSteps } from '../../cli/testing/documented-runs.ts';
import { typed, upTo } from './testing/guide-steps.ts';

test('a user without root gets the certificate of the guide', {
  tags: ['root', 'docker', 'simulator'],
}, async (context) => {
  const steps = [typed('cd examples/systems'), ...upTo('docs/rollouts.md', 'quorum certify')];
  await expectSteps(steps, context, { isLiteral: true, commandMinutes: 25 });
});

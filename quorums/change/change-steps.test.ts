import { expect, test } from 'vitest';
import { majorityOf } from '../systems/groups.ts';
import { nodeNames } from '../systems/nodes.ts';
import { changeSteps } from './change-steps.ts';

test('a safe swap of a node first adds the new one, and then removes the old one', () => {
  const [today, candidate] = [majorityOf(['n1', 'n2', 'n3', 'n4']), majorityOf(['n1', 'n2', 'n3', 'n5'])];
  const steps = changeSteps(today, candidate, { rounds: 'elected', settable: 'weights' });
  expect(steps?.map((step) => nodeNames(step).join())).toEqual(['n1,n2,n3,n4,n5', 'n1,n2,n3,n5']);
});

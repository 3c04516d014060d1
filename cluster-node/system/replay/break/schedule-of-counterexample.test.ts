import { expect, test } from 'vitest';
import { counterexampleOf } from '#quorums';
import { scheduleSteps } from './schedule-of-counterexample.ts';

// The --json output of version 0.1.0. Each delivery has the form: message, round, value, senders > receivers.
const printed = [
  {
    sizes: [4, 2, 2, 4],
    onBrokenPick: 'choose',
    steps: [
      'begin 1 classic n1',
      'phase1a 1 null n1 > n2',
      'phase1b 1 null n2 > n1',
      'invoke x n1',
      'phase2a 1 x n1 > n2',
      'phase2b 1 x n2 > n1',
      'answered x n1',
      'begin 2 classic n4',
      'phase1a 2 null n4 > n3',
      'phase1b 2 null n3 > n4',
      'invoke y n4',
      'phase2a 2 y n4 > n3',
      'phase2b 2 y n3 > n4',
      'answered y n4',
    ],
  },
  {
    sizes: [5, 4, 4, 3],
    onBrokenPick: 'choose',
    steps: [
      'begin 1 fast n1',
      'phase1a 1 null n1 > n2,n3,n4',
      'phase1b 1 null n2,n3,n4 > n1',
      'any 1 null n1 > n2,n3,n4,n5',
      'invoke x n1',
      'propose 1 x n1 > n2',
      'invoke y n4',
      'propose 1 y n4 > n3',
      'begin 2 classic n4',
      'phase1a 2 null n4 > n1,n2,n3',
      'phase1b 2 null n1,n2,n3 > n4',
      'pick y n4',
      'propose 1 x n1 > n5',
      'phase2b 1 x n2,n5 > n1',
      'answered x n1',
      'phase2a 2 y n4 > n1,n2,n3',
      'phase2b 2 y n1,n2,n3 > n4',
      'answered y n4',
    ],
  },
  {
    sizes: [5, 4, 4, 3],
    onBrokenPick: 'stop',
    steps: [
      'begin 1 fast n1',
      'phase1a 1 null n1 > n2,n3,n4',
      'phase1b 1 null n2,n3,n4 > n1',
      'any 1 null n1 > n2,n3,n4,n5',
      'invoke x n1',
      'propose 1 x n1 > n2',
      'invoke y n4',
      'propose 1 y n4 > n3',
      'begin 2 classic n4',
      'phase1a 2 null n4 > n1,n2,n3',
      'phase1b 2 null n1,n2,n3 > n4',
      'alarm n4',
    ],
  },
] as const;

test.each(printed)('N/L/R/F = $sizes, coordinators that $onBrokenPick: the steps match version 0.1.0', (one) => {
  const [nodes, phase1, classic, fast] = one.sizes;
  const found = counterexampleOf({ kind: 'cardinality', nodes, phase1, classic, fast }, one.onBrokenPick);
  const steps = found === null ? [] : scheduleSteps(found);
  expect(
    steps.map((step) =>
      step.kind === 'deliver'
        ? `${step.message} ${step.round} ${step.value} ${step.from.join()} > ${step.to.join()}`
        : Object.values(step).join(' '),
    ),
  ).toEqual(one.steps);
});

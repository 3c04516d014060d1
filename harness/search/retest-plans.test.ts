import { expect, test } from 'vitest';
import { densePlan, faultsOf, on } from './explain/testing/model-laboratory.ts';
import { withMuted, withReplaced } from './laboratory/edit-plan.ts';
import { harsherRuns } from './retest-plans.ts';

const found = densePlan([on('power', 'n1', 'n2'), on('pause', 'n3')]);

test('a fix of a mild twin also gets its harshest fault, and the run that was found under several seeds', () => {
  const twin = withReplaced(
    withMuted(found, (index) => index === 1),
    0,
    { on: 'nodes', target: null, fault: on('kill', 'n1') },
  );
  const [own, ...others] = harsherRuns(twin, found).map(({ plan }) => plan);
  expect(own && faultsOf(own)).toEqual([on('power', 'n1', 'n2')]);
  expect(others[0]).toBe(found);
  expect(new Set(others.map(({ seed }) => seed)).size).toBe(4);
});

test('the run that was found has no harsher one', () => {
  expect(harsherRuns(found, null)).toEqual([]);
});

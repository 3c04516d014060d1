import { expect, test } from 'vitest';
import { heldFunctions, withPortableHolds } from './held-functions.ts';
import type { RunPlan } from './run-plan.ts';

test('the plan of a twin loses its sites and its last hold, and still avoids other races', () => {
  const twin: Partial<RunPlan> = { races: ['put@ab12:40', 'put@ab12:52'], holds: { most: 3, without: ['get'] } };
  expect(withPortableHolds(twin as RunPlan)).toEqual({ races: ['put'], holds: { without: ['get'] }, isEdited: true });
});

test('an address is no name of a function in another build', () => {
  expect(heldFunctions(['put@ab12:40', '0x14d0@ab12:5400'])).toBe('all');
});

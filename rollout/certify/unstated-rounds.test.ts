import { expect, test } from 'vitest';
import { sizes } from './testing/sizes.ts';
import { whyRoundsMatter } from './unstated-rounds.ts';

test.each([
  ['5/2/4', '5/3/4', {}, true],
  ['5/2/4', '5/3/4', { rounds: 'owned' }, false],
  ['5/3/4', '5/2/4', {}, false],
  ['5/3/3', '5/4/3', {}, false],
] as const)('the change from %s to %s with the model %j stays open: %s', (today, candidate, model, isOpen) => {
  expect(whyRoundsMatter([sizes(today), sizes(candidate)], model) !== null).toBe(isOpen);
});

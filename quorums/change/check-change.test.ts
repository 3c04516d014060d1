import { expect, test } from 'vitest';
import { parseSetting } from '../parse-setting.ts';
import { checkChange } from './check-change.ts';

test.each([
  ['5/3/3', '5/4/3', {}, 'safe'],
  ['3', '4', { rounds: 'elected' }, 'safe'],
  ['5/3/3', '5/4/2', {}, 'unsafe'],
  ['3', '5', {}, 'unsafe'],
  // All quorums of one setting meet those of the other, but one of them is unsafe by itself.
  ['5/5/5', '5/2/2', {}, 'unsafe'],
  ['5/2/2', '5/5/5', {}, 'unsafe'],
  ['5/5/5', '5/2/4', {}, 'safe'],
  ['5/5/5', '5/2/4', { rounds: 'elected' }, 'unsafe'],
  ['5/3/3/4', '5/3/3', { picks: 'most-votes' }, 'safe'],
  ['5/3/3/4', '5/3/3', { picks: 'threshold' }, 'unsafe'],
] as const)('the change from %s to %s in the model %j is %s', (today, candidate, model, safety) => {
  expect(checkChange(parseSetting(today), parseSetting(candidate), model).safety).toBe(safety);
});

test('a change that depends on how a leader picks is not called safe', () => {
  expect(checkChange(parseSetting('5/3/3/4'), parseSetting('5/3/3'))).toEqual({
    safety: 'undecided',
    disjoint: null,
    needsPick: 'most-votes',
  });
});

import { expect, test } from 'vitest';
import { parseSetting } from '../parse-setting.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { type WriteNeeds, writesSurvive, writesTest } from './writes-survive.ts';

const sizes = (text: string): QuorumSystem => ({ kind: 'cardinality', ...parseSetting(text) });

function figures(system: QuorumSystem, needs: WriteNeeds = {}): readonly (number | undefined)[] {
  const { leaderCrashed, leaderAlive, leaderAliveRevised, classicRound } = writesSurvive(system, needs);
  return [leaderCrashed, leaderAlive, leaderAliveRevised, classicRound].map((one) => one?.survived);
}

test.each([
  // leader crashed, leader alive, the same with the revised recovery, in a classic round
  ['5/3/3/4', [2, 2, 2, 2]],
  ['5/4/2/4', [1, 1, 2, 3]],
  ['5/4/3/4', [1, 1, 2, 2]],
  ['10/8/3/7', [2, 2, 3, 7]],
  ['5/2/4/5', [1, 1, 1, 1]],
  ['5/4/2', [1, 3, 3, 3]],
  ['5/5/1', [0, 4, 4, 4]],
])('writes with %s survive %j crashes', (setting, expected) => {
  expect(figures(sizes(setting))).toEqual(expected);
});

test('a leader does not help writes that repeat phase 1', () => {
  expect(figures(sizes('5/4/2'), { repeatsPhase1: true })).toEqual([1, 1, 1, 1]);
});

test('a fast quorum without a phase-1 quorum is enough only with the revised recovery', () => {
  const seven = 0b1111111;
  expect(writesTest(sizes('10/8/3/7'), 'leaderAlive')(seven)).toBe(false);
  expect(writesTest(sizes('10/8/3/7'), 'leaderAliveRevised')(seven)).toBe(true);
});

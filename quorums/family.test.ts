import { expect, test } from 'vitest';
import { type CardinalitySetting, settingText } from './cardinality.ts';
import { cardinalityFamily } from './family.ts';
import { fullNodeSet, type NodeSet } from './node-set.ts';
import { checkSetting } from './requirement.ts';
import { allSettings } from './testing/all-settings.ts';

test('a set is a quorum if it has at least the configured size', () => {
  const family = cardinalityFamily({ nodes: 5, phase1: 3, classic: 2, fast: 4 });
  expect([0b00011, 0b10101, 0b11111].map((set) => family.isPhase1(set))).toEqual([false, true, true]);
  expect([0b00001, 0b00011, 0b11111].map((set) => family.isClassic(set))).toEqual([false, true, true]);
  expect([0b00111, 0b11011, 0b11111].map((set) => family.isFast(set))).toEqual([false, true, true]);
});

test('without fast rounds no set is a fast quorum', () => {
  expect(cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null }).isFast(0b111)).toBe(false);
});

test('a set with a nonexistent node is a programming error', () => {
  const family = cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null });
  expect(() => family.isPhase1(0b1001)).toThrow('a node set names only nodes of the cluster');
});

test('the inequalities agree with enumerating all node sets', () => {
  for (const nodes of [1, 2, 3, 4, 5]) {
    for (const setting of allSettings(nodes)) {
      expect(checkSetting(setting).isSafe, settingText(setting)).toBe(isSafeByEnumeration(setting));
    }
  }
});

/** Whether every phase-1 quorum intersects every classic quorum, and shares a node with any two fast quorums. */
function isSafeByEnumeration(setting: CardinalitySetting): boolean {
  const family = cardinalityFamily(setting);
  const sets: NodeSet[] = Array.from({ length: fullNodeSet(setting.nodes) + 1 }, (_, set) => set);
  const phase1 = sets.filter((set) => family.isPhase1(set));
  const classic = sets.filter((set) => family.isClassic(set));
  const fast = sets.filter((set) => family.isFast(set));
  return phase1.every(
    (one) =>
      classic.every((other) => (one & other) !== 0) &&
      fast.every((other) => fast.every((third) => (one & other & third) !== 0)),
  );
}

import { expect, test } from 'vitest';
import { cardinalityFamily, withProposers } from './internal.ts';

test('withProposers works as in earlier releases', () => {
  const family = withProposers(cardinalityFamily({ nodes: 3, phase1: 2, classic: 2, fast: null }), 2);
  expect([family.proposers, family.isClassic(0b01101), family.isClassic(0b11100)]).toEqual([2, true, false]);
});

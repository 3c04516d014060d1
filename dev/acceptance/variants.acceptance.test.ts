import { expect } from 'vitest';
import type { VariantExploration } from '#cluster-node/simulator';
import { isShort, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';

/** Scopes that are too large for `npm test`. docs/paxos/variants.md has their sizes. */
const scopes = [
  'rounds-by-value --rounds 4',
  'revision-c --quorums 3/3/1/2 --plan recovery,owner,owner',
  'selection-by-quorums --quorums 3/3/1/2 --plan recovery,recovery,owner',
  'revision-c --rounds 4',
  'selection-by-quorums --rounds 4',
  'mixture --rounds 3',
  'mixture --rounds 3 --quorums 3/3/1/2',
];

test('larger scopes of the variants are explored completely, and reach their situations', async ({ shell }) => {
  for (const scope of isShort ? scopes.slice(0, 2) : scopes) {
    const explored = await ballotproof(shell, ['explore', '--variant', ...scope.split(' '), '--json']);
    const { end, situations } = expectJson<VariantExploration>(explored);
    const unreached = Object.keys(situations).filter((name) => situations[name] !== true);
    expect.soft([end, unreached, explored.status], scope).toEqual(['complete', [], 0]);
  }
});

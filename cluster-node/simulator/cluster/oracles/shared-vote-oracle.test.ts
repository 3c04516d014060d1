import { expect, test } from 'vitest';
import { QuorumMasks } from './quorum-masks.ts';
import { RoundSettings } from './round-settings.ts';
import { SharedVoteOracle } from './shared-vote-oracle.ts';

const quorums = new QuorumMasks({ kind: 'cardinality', nodes: 4, phase1: 3, classic: 2, fast: 3 });
const names = ['n1', 'n2', 'n3', 'n4'];
/** Steps 1 and 2 of the first round of n1. */
const fast = 129;
const recovery = 130;

/** An oracle according to which n2 has heard these votes in step 1, each by its voter. */
function oracleAfter(votes: Readonly<Record<number, string>>): SharedVoteOracle {
  const oracle = new SharedVoteOracle(new RoundSettings(quorums, 'acceptors'), names);
  for (const [from, value] of Object.entries(votes))
    oracle.onReceived(1, Number(from), { kind: 'phase2b', round: fast, instance: 1, value });
  return oracle;
}

function votes(oracle: SharedVoteOracle, value: string): () => void {
  return () => oracle.onSent(1, { kind: 'phase2b', round: recovery, instance: 1, value });
}

test('an acceptor may recover the value that a fast quorum may have chosen, and no other', () => {
  expect(votes(oracleAfter({ 1: 'x', 2: 'x', 3: 'y' }), 'x')).not.toThrow();
  expect(votes(oracleAfter({ 1: 'x', 2: 'x', 3: 'y' }), 'y')).toThrow(
    'n2 votes for y in round 1 of n1, recovery, instance 1, though x may have been chosen below',
  );
});

test('an acceptor that has received too few votes must not vote', () => {
  expect(votes(oracleAfter({ 1: 'x' }), 'x')).toThrow('though anything may have been chosen');
});

test('a restarted acceptor has forgotten the votes that it received, but may repeat its own', () => {
  const oracle = oracleAfter({ 1: 'x', 2: 'x', 3: 'y' });
  votes(oracle, 'x')();
  oracle.onRestart(1);
  expect(votes(oracle, 'x')).not.toThrow();
  const other = oracleAfter({ 1: 'x', 2: 'x', 3: 'y' });
  other.onRestart(1);
  expect(votes(other, 'x')).toThrow('though anything may have been chosen');
});

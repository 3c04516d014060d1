import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { examineQuorums, type QuorumSystem } from '#quorums';
import { checkReport } from './check-report.ts';
import { checkDetailsText, checkText } from './check-text.ts';
import { usualCircumstances } from './circumstances.ts';

function cardinality(nodes: number, phase1: number, classic: number, fast: number | null): QuorumSystem {
  return { kind: 'cardinality', nodes, phase1, classic, fast };
}

function text(system: QuorumSystem): string {
  return checkDetailsText(system, checkReport(system, usualCircumstances), {
    toBreak: 'FILE',
    toRun: '--quorums FILE',
  });
}

const grid: QuorumSystem = { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 };
const heavyFirst: QuorumSystem = {
  kind: 'weighted',
  nodes: ['n1', 'n2', 'n3', 'n4'],
  weights: [3, 1, 1, 1],
  phase1: 4,
  classic: 3,
  fast: 4,
};

test('a safe setting comes with its proof and its costs', () => {
  expect(text(cardinality(10, 8, 3, 7))).toMatchInlineSnapshot(`
    "SAFE: N=10 L=8 R=3 F=7
    Writes survive 2 crashes.

    Nodes
      n1..n10

    Quorums
      phase 1        any 8 of 10 nodes  a new leader asks them for their earlier votes
      classic round  any 3 of 10 nodes  their votes choose the leader's value
      fast round     any 7 of 10 nodes  their votes choose a value without a leader

    Requirements
      yes  every phase-1 quorum and every classic quorum share a node  at least 1 node   L + R > N: 8 + 3 = 11 > 10
      yes  every phase-1 quorum and any two fast quorums share a node  at least 2 nodes  L + 2F > 2N: 8 + 2*7 = 22 > 20

    Fault tolerance
                                    survives crash of  stopped by  enough nodes up
      writes                        any 2 nodes        any 3       99.988 %
      writes if the leader lives    any 2 nodes        any 3       99.988 %
      writes with revised recovery  any 3 nodes        any 4       99.99979 %
      writes in a classic round     any 7 nodes        any 8       > 99.99999999 %
      fast path                     any 3 nodes        any 4       99.99979 %
      The fast path works until a collision. The leader needs a phase-1 quorum to recover it, or to begin a classic round.
      Revised recovery: the leader lives, and recovers from as few reports as settle a collision, as the built-in node does.
      Enough nodes up: probability, if each node is down 1 % of the time, independently.

    Cost of one decision
                          messages  delays  copies  waiting
      fast path                 36       2       7  1.10
      classic path              28       4       3  0.24
      leader change             18       2       0  1.33
      collision recovery        63       4      13  1.23
      Messages: between different nodes, if the node of the client is not the leader.
      Delays: consecutive messages until that node knows the result. Copies: votes on disk by then.
      Waiting: average time until the quorum has answered, in mean reply times of a node.
      Two simultaneous proposals collide with probability 66 %.

    Are there better quorum sizes?
      No. All other safe sizes have at least one larger quorum (these are on the Pareto front).

    Test it: npx ballotproof run register --quorums FILE
    "
  `);
});

test('an unsafe setting comes with quorums that share no node, the consequence, and the nearest safe settings', () => {
  expect(text(cardinality(5, 4, 4, 3))).toMatchInlineSnapshot(`
    "UNSAFE: N=5 L=4 R=4 F=3 (Lamport's eF=2 eC=1)

    Nodes
      n1..n5

    Quorums
      phase 1        any 4 of 5 nodes  a new leader asks them for their earlier votes
      classic round  any 4 of 5 nodes  their votes choose the leader's value
      fast round     any 3 of 5 nodes  their votes choose a value without a leader

    Requirements
      yes  every phase-1 quorum and every classic quorum share a node  at least 3 nodes  L + R > N: 4 + 4 = 8 > 5
      NO   every phase-1 quorum and any two fast quorums share a node  no node           L + 2F > 2N: 4 + 2*3 = 10 is not >
                  10

    Why it is unsafe
      the phase-1 quorum   n1..n4
      the fast quorum      n1, n2, n5
      another fast quorum  n3..n5
      No node is in all three.

    Consequence
      A coordinator may find two values that may both have been chosen.
      If it stops (--on-broken-pick stop, the default), it raises an alarm, and the instance stays undecided.
      If it continues (--on-broken-pick choose), two values are chosen, and clients read different values.

    Nearest safe quorums
      N=5 L=4 R=4 F=4
      N=5 L=5 R=4 F=3

    Reproduce: npx ballotproof quorum break FILE --run
    "
  `);
});

test('a grid names the nodes whose crash stops it', () => {
  expect(text(grid)).toMatchInlineSnapshot(`
    "SAFE: grid 2x3 F=2 columns, but not for Raft: it is safe only if each round has one owner
    Writes survive 1 crash.

    Nodes
      n1..n3 / n4..n6

    Quorums
      phase 1        a full row (3 nodes)          a new leader asks them for their earlier votes
      classic round  a full column (2 nodes)       their votes choose the leader's value
      fast round     any 2 full columns (4 nodes)  their votes choose a value without a leader

    Requirements
      yes  every phase-1 quorum and every classic quorum share a node  at least 1 node
      yes  every phase-1 quorum and any two fast quorums share a node  at least 1 node

    Fault tolerance
                                    survives crash of  stopped by  enough nodes up
      writes                        any 1 node         n1, n4      99.911 %
      writes if the leader lives    any 1 node         n1, n4      99.911 %
      writes with revised recovery  any 1 node         n3, n6      99.969 %
      writes in a classic round     any 2 nodes        n3..n5      99.99921 %
      fast path                     any 1 node         n2, n4      99.88 %
      The fast path works until a collision. The leader needs a phase-1 quorum to recover it, or to begin a classic round.
      Revised recovery: the leader lives, and recovers from as few reports as settle a collision, as the built-in node does.
      Enough nodes up: probability, if each node is down 1 % of the time, independently.

    Cost of one decision
                          messages  delays  copies  waiting
      fast path                 20       2       4  1.35
      classic path              16       4       2  0.53
      leader change             10       2       0  1.05
      collision recovery        35       4       8  1.28
      Messages: between different nodes, if the node of the client is not the leader.
      Delays: consecutive messages until that node knows the result. Copies: votes on disk by then. The leader is n1.
      Waiting: average time until the quorum has answered, in mean reply times of a node.
      Two simultaneous proposals collide with probability 69 %.

    Test it: npx ballotproof run register --quorums FILE
    "
  `);
});

test('weights that fail the sum test are safe if their quorums intersect', () => {
  expect(text(heavyFirst)).toMatchInlineSnapshot(`
    "SAFE: weights 3,1,1,1 L=4 R=3 F=4
    Writes survive no crash.

    Nodes
      weights: n1 3, n2 1, n3 1, n4 1

    Quorums
      phase 1        nodes with a total weight of at least 4 of 6  a new leader asks them for their earlier votes
      classic round  nodes with a total weight of at least 3 of 6  their votes choose the leader's value
      fast round     nodes with a total weight of at least 4 of 6  their votes choose a value without a leader

    Requirements
      yes  every phase-1 quorum and every classic quorum share a node  at least 1 node  L + R > W: 4 + 3 = 7 > 6
      yes  every phase-1 quorum and any two fast quorums share a node  at least 1 node  L + 2F > 2W: 4 + 2*4 = 12 is not >
                  12; every phase-1 quorum and any two fast quorums have at least 1 node in common

    Fault tolerance
                                    survives crash of  stopped by  enough nodes up
      writes                        no node            n1          98.9 %
      writes if the leader lives    no node            n1          98.9 %
      writes with revised recovery  no node            n1          99.0 %
      writes in a classic round     any 1 node         n1, n2      99.970 %
      fast path                     no node            n1          98.9 %
      The fast path works until a collision. The leader needs a phase-1 quorum to recover it, or to begin a classic round.
      Revised recovery: the leader lives, and recovers from as few reports as settle a collision, as the built-in node does.
      Enough nodes up: probability, if each node is down 1 % of the time, independently.
      WARNING: the crash of a single node may stop writes.

    Cost of one decision
                          messages  delays  copies  waiting
      fast path                 12       2       2  1.08
      classic path              10       2       1  0.00
      leader change              6       2       0  0.33
      collision recovery        21       3       5  0.00
      Messages: between different nodes, if the node of the client is not the leader.
      Delays: consecutive messages until that node knows the result. Copies: votes on disk by then. The leader is n1.
      Waiting: average time until the quorum has answered, in mean reply times of a node.
      Two simultaneous proposals collide with probability 13 %.

    Test it: npx ballotproof run register --quorums FILE
    "
  `);
});

describe('the answer', () => {
  test('is the first word, and agrees with the examination, for every kind of safety', () => {
    const sizes = fc.integer({ min: 1, max: 7 }).chain((nodes) => {
      const size = fc.integer({ min: 1, max: nodes });
      return fc.tuple(fc.constant(nodes), size, size, fc.option(size));
    });
    fc.assert(
      fc.property(sizes, ([nodes, phase1, classic, fast]) => {
        const system = cardinality(nodes, phase1, classic, fast);
        const { safety } = examineQuorums(system);
        expect(text(system).startsWith(`${safety.toUpperCase()}: `)).toBe(true);
        expect(checkReport(system, usualCircumstances).price === null).toBe(safety !== 'safe');
      }),
    );
  });

  test('is undecided with too few steps, and says how to continue', () => {
    const nodes = Array.from({ length: 12 }, (_, index) => `n${index + 1}`);
    const pairs = nodes.flatMap((one) => nodes.filter((other) => other > one).map((other) => [one, other]));
    const system: QuorumSystem = { kind: 'explicit', nodes, phase1: pairs, classic: pairs, fast: null };
    const report = checkReport(system, usualCircumstances, { steps: 1 });
    expect(report.safety).toBe('undecided');
    expect(checkText(system, report, { toBreak: '', toRun: '' })).toContain('Raise --steps');
  });

  test('is followed by the crashes that writes survive', () => {
    expect(text(cardinality(5, 4, 2, 4)).split('\n')[1]).toBe('Writes survive 1 crash.');
    expect(text(cardinality(5, 4, 2, null)).split('\n')[1]).toBe('Writes survive 1 crash, or 3 if the leader lives.');
  });

  test('warns when one crash stops a path', () => {
    expect(text(cardinality(5, 5, 1, 3))).toContain('WARNING: the crash of a single node may stop writes');
    expect(text(cardinality(5, 3, 3, 4))).not.toContain('WARNING');
  });

  test('suggests a better setting if one exists', () => {
    expect(text(cardinality(10, 8, 4, 7))).toContain(
      'Yes: N=10 L=8 R=3 F=7 is also safe, with classic quorums of 3 instead of 4.',
    );
  });

  test('states the trade-off of smaller fast quorums', () => {
    expect(unwrapped(text(cardinality(10, 8, 3, 8)))).toContain(
      'A trade-off: N=10 L=8 R=3 F=7 is also safe, with fast quorums of 7 instead of 8, ' +
        'but with revised recovery, its writes survive 3 crashes instead of 5.',
    );
  });
});

import { expect, test } from 'vitest';
import type { QuorumSystem } from '#quorums';
import { usualCircumstances } from './circumstances.ts';
import { type Comparison, comparison } from './comparison.ts';
import { comparisonText } from './comparison-text.ts';

function sizes(nodes: number, phase1: number, classic: number, fast: number | null): QuorumSystem {
  return { kind: 'cardinality', nodes, phase1, classic, fast };
}

function compared(a: QuorumSystem, b: QuorumSystem): Comparison {
  return comparison(a, b, usualCircumstances);
}

test('a system that wins a row and loses none is better', () => {
  const better = sizes(10, 8, 3, 7);
  const worse = sizes(10, 8, 4, 7);
  expect(compared(better, worse).sentence).toMatch(/^A is better than B/);
  expect(compared(worse, better).sentence).toMatch(/^B is better than A/);
  expect(compared(worse, worse).sentence).toBe('Both are equally good.');
});

test('four nodes with classic quorums of two survive one more crash than three nodes', () => {
  const { rows } = compared(sizes(4, 3, 2, null), sizes(3, 2, 2, null));
  expect(rows.find(({ name }) => name === 'classic path: crashes survived')).toMatchObject({ a: 2, b: 1, better: 'A' });
  expect(rows.some(({ name }) => name.startsWith('fast path'))).toBe(false);
});

test('a row that applies to only one system has no winner', () => {
  const { rows } = compared(sizes(5, 3, 3, 4), sizes(5, 3, 3, null));
  expect(rows.find(({ name }) => name === 'fast path: crashes survived')).toMatchObject({
    a: 1,
    b: null,
    better: null,
  });
});

test('the costs of an unsafe system are ignored', () => {
  expect(compared(sizes(10, 8, 3, 6), sizes(10, 8, 3, 7)).sentence).toMatch(/^A is unsafe/);
});

test('systems are shown side by side', () => {
  const a = sizes(10, 8, 3, 7);
  const b = sizes(10, 7, 4, 7);
  expect(comparisonText(a, b, compared(a, b))).toMatchInlineSnapshot(`
    "                                      A                  B                  better
                                          N=10 L=8 R=3 F=7   N=10 L=7 R=4 F=7
    safe                                  yes                yes
    nodes                                 10                 10
    phase 1                               any 8 of 10 nodes  any 7 of 10 nodes
    classic round                         any 3 of 10 nodes  any 4 of 10 nodes
    fast round                            any 7 of 10 nodes  any 7 of 10 nodes
    fast path: crashes survived           3                  3
    classic path: crashes survived        7                  6                  A
    leader change: crashes survived       2                  3                  B
    collision recovery: crashes survived  3                  3
    fast path: enough nodes up            99.99979 %         99.99979 %
    classic path: enough nodes up         > 99.99999999 %    > 99.99999999 %
    leader change: enough nodes up        99.988 %           99.99979 %         B
    collision recovery: enough nodes up   99.99979 %         99.99979 %
    fast path: waiting                    1.10               1.10
    classic path: waiting                 0.24               0.38               A
    leader change: waiting                1.33               1.00               B
    collision recovery: waiting           1.23               1.37               A
    fast path: messages                   36                 36
    classic path: messages                28                 28
    leader change: messages               18                 18
    collision recovery: messages          63                 63
    simultaneous proposals collide        66 %               66 %

    Enough nodes up: probability, if each node is down 1 % of the time, independently.
    Waiting: average time until the quorum has answered, in mean reply times of a node.
    Messages: between different nodes, for one decision, if the node of the client is not the leader.

    A trade-off. A is better in classic path (crashes survived, waiting); collision recovery (waiting). B is better in leader change (crashes survived, enough nodes up, waiting).
    "
  `);
});

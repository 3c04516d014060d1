import { expect, test } from 'vitest';
import { parseSetting, type QuorumSystem } from '#quorums';
import { usualCircumstances } from './circumstances.ts';
import { type Comparison, comparison } from './comparison.ts';
import { comparisonDetailsText } from './comparison-text.ts';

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

test('a smaller classic quorum behind a fast round is no gain for writes', () => {
  const { rows, sentence } = compared(sizes(5, 3, 3, 4), sizes(5, 4, 2, 4));
  const gains = rows.filter(({ isShown, better }) => isShown && better === 'B').map(({ name }) => name);
  expect(gains).toEqual(['classic path: waiting', 'collision recovery: waiting']);
  expect(sentence).toContain('B is better in classic path (waiting); collision recovery (waiting).');
});

test.each([
  ['5/3/3/4', '5/4/2/4', true, 'fewer crashes: 1 instead of 2.'],
  ['5/4/3/4', '5/4/2/4', false, '1 crash, as before.'],
  ['5/4/2/4', '5/3/3/4', false, 'more crashes: 2 instead of 1.'],
  [
    '5/3/3',
    '5/4/2',
    true,
    'fewer crashes: 1 instead of 2. If the leader lives, they survive more crashes: 3 instead of 2.',
  ],
  [
    '5/4/2',
    '5/4/2/4',
    true,
    '1 crash, as before. If the leader lives, they survive fewer crashes: 1 instead of 3. With revised recovery, they survive fewer crashes: 2 instead of 3.',
  ],
  [
    '7/5/3/6',
    '7/5/3/5',
    true,
    '2 crashes, as before. With revised recovery, they survive fewer crashes: 2 instead of 4.',
  ],
])('the change from %s to %s is summed up by its effect on writes', (a, b, isLoss, words) => {
  const [today, candidate] = [
    { kind: 'cardinality', ...parseSetting(a) },
    { kind: 'cardinality', ...parseSetting(b) },
  ] as const;
  expect(compared(today, candidate).writesChange).toEqual({ isLoss, sentence: `With B, writes survive ${words}` });
});

test('writes that need both phases gain nothing from a living leader', () => {
  const protocol = { hasLeader: false, needs: 'both' } as const;
  const { rows, writesChange } = comparison(sizes(5, 3, 3, null), sizes(5, 4, 2, null), {
    ...usualCircumstances,
    protocol,
  });
  expect(writesChange?.sentence).toBe('With B, writes survive fewer crashes: 1 instead of 2.');
  expect(rows.filter(({ name }) => name.includes('leader lives'))).toEqual([]);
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
  expect(compared(sizes(10, 8, 3, 6), sizes(10, 8, 3, 7))).toMatchObject({
    sentence: expect.stringMatching(/^A is unsafe/),
    writesChange: null,
  });
});

test('systems are shown side by side', () => {
  const a = sizes(10, 8, 3, 7);
  const b = sizes(10, 7, 4, 7);
  expect(comparisonDetailsText(a, b, compared(a, b))).toMatchInlineSnapshot(`
    "With B, writes survive more crashes: 3 instead of 2.
    A rolling restart can lose writes, because n1, n2 and n3 (A) share no node with n4, n5, n6, n7, n8, n9 and n10 (B).

                                                    A                  B                  better
                                                    N=10 L=8 R=3 F=7   N=10 L=7 R=4 F=7
    safe                                            yes                yes
    nodes                                           10                 10
    phase 1                                         any 8 of 10 nodes  any 7 of 10 nodes
    classic round                                   any 3 of 10 nodes  any 4 of 10 nodes
    fast round                                      any 7 of 10 nodes  any 7 of 10 nodes
    writes: crashes survived                        2                  3                  B
    writes if the leader lives: crashes survived    2                  3                  B
    writes with revised recovery: crashes survived  3                  3
    writes in a classic round: crashes survived     7                  6
    fast path: crashes survived                     3                  3
    writes: enough nodes up                         99.988 %           99.99979 %         B
    writes if the leader lives: enough nodes up     99.988 %           99.99979 %         B
    writes with revised recovery: enough nodes up   99.99979 %         99.99979 %
    writes in a classic round: enough nodes up      > 99.99999999 %    > 99.99999999 %
    fast path: enough nodes up                      99.99979 %         99.99979 %
    fast path: waiting                              1.10               1.10
    classic path: waiting                           0.24               0.38               A
    leader change: waiting                          1.33               1.00               B
    collision recovery: waiting                     1.23               1.37               A
    fast path: messages                             36                 36
    classic path: messages                          28                 28
    leader change: messages                         18                 18
    collision recovery: messages                    63                 63
    simultaneous proposals collide                  66 %               66 %

    The fast path works until a collision. The leader needs a phase-1 quorum to recover it, or to begin a classic round.
    Revised recovery: the leader lives, and recovers from as few reports as settle a collision, as the built-in node does.
    Enough nodes up: probability, if each node is down 1 % of the time, independently.
    Waiting: average time until the quorum has answered, in mean reply times of a node.
    Messages: between different nodes, for one decision, if the node of the client is not the leader.

    A trade-off. A is better in classic path (waiting); collision recovery (waiting). B is better in writes (crashes
                  survived, enough nodes up); writes if the leader lives (crashes survived, enough nodes up); leader change
                  (waiting).
    "
  `);
});

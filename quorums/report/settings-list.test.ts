import { describe, expect, test } from 'vitest';
import { paretoSettings, safeSettings } from '#quorums';
import { usualCircumstances } from './circumstances.ts';
import { listText } from './list-text.ts';
import { type Preference, settingsList } from './settings-list.ts';

function best(nodes: number, prefer: Preference, hasFastRounds = true): string {
  const { settings } = settingsList({ nodes, hasFastRounds, prefer, all: false }, usualCircumstances);
  return settings[0]?.text ?? '';
}

describe('among the safe settings', () => {
  test.each([
    [10, 'crashes', 'N=10 L=7 R=4 F=7'],
    [10, 'fast-latency', 'N=10 L=9 R=2 F=6'],
    [10, 'leader-change', 'N=10 L=5 R=6 F=8'],
    [5, 'crashes', 'N=5 L=3 R=3 F=4'],
  ] as const)('for %d nodes, preferring %s recommends %s', (nodes, prefer, text) => {
    expect(best(nodes, prefer)).toBe(text);
  });

  test('the fastest is not recommended if one crash stops a path and another setting avoids that', () => {
    expect(best(5, 'fast-latency')).not.toContain('L=5');
  });

  test('without fast rounds an even number of nodes gets the even-nodes setting', () => {
    expect(best(6, 'crashes', false)).toBe('N=6 L=4 R=3');
  });

  test('either the Pareto front or all settings are listed', () => {
    const count = (all: boolean): number =>
      settingsList({ nodes: 7, hasFastRounds: true, prefer: 'crashes', all }, usualCircumstances).settings.length;
    expect([count(false), count(true)]).toEqual([paretoSettings(7).length, safeSettings(7).length]);
  });
});

test('the list is a table with the recommended setting first', () => {
  const list = settingsList({ nodes: 4, hasFastRounds: true, prefer: 'crashes', all: false }, usualCircumstances);
  expect(listText(list)).toMatchInlineSnapshot(`
    "4 safe settings for 4 nodes, on the Pareto front: no quorum can shrink unless another one grows. 2 are not for Raft.
    Recommended: N=4 L=3 R=2 F=3: writes survive 1 crash, and the fast path 1; no setting survives more in both.

    L  R  F  writes  leader lives  revised  classic round  fast path  fast in  classic in  collide
    3  2  3       1             1        1              2          1  1.08     0.33        38 %     recommended; even nodes
    2  3  4       1             1        1              1          0  2.08     0.83        88 %     not for Raft
    4  1  3       0             0        1              3          1  1.08     0.00        38 %     singleton
    1  4  4       0             0        0              0          0  2.08     1.83        88 %     not for Raft; all aboard

    L, R, F: size of a quorum in phase 1, in a classic round and in a fast round.
    writes: crashes that writes survive, whichever nodes crash. leader lives: the same if the leader is not among them.
    revised, classic round, fast path: the same with revised recovery, in a classic round, and on the fast path.
    The fast path works until a collision. The leader needs a phase-1 quorum to recover it, or to begin a classic round.
    Revised recovery: the leader lives, and recovers from as few reports as settle a collision, as the built-in node does.
    fast in, classic in: average time until the quorum has answered, in mean reply times of a node.
    collide: probability that two simultaneous proposals collide.
    "
  `);
});

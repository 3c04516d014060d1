import { describe, expect, test } from 'vitest';
import { noRound, roundOf } from '#cluster-node';
import type { CardinalitySystem } from '#quorums';
import { QuorumSettings } from './quorum-settings.ts';

const majorities: CardinalitySystem = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 };
const singleton: CardinalitySystem = { ...majorities, phase1: 3, classic: 1, fast: 2 };
const roundsPerSetting = 2 ** 32;
const rounds = [0, 1, 2].map((setting) => roundOf(setting * roundsPerSetting + 1, 0, 0));

/** Each node of n1 to n3 decided one instance in a round of each setting up to `latest`. */
function files(latest: number) {
  const decided = { kind: 'decided', roundKind: 'classic', value: 'a', voters: [] } as const;
  const events = rounds.slice(0, latest + 1).map((round, place) => ({ ...decided, instance: place + 1, round }));
  const traces = ['n1', 'n2', 'n3'].map((node) => ({ node, state: 'complete', events }) as const);
  return { journals: [], traces };
}

describe('the quorums of a round', () => {
  const changed = [
    { node: 'n1', number: 1, system: singleton },
    { node: 'n2', number: 2, system: majorities },
    { node: 'n2', number: 1, system: singleton },
  ];

  test('are the ones the nodes switched to', () => {
    const settings = new QuorumSettings(majorities, changed);
    expect(settings.changes).toBe(2);
    expect([noRound, ...rounds].map((round) => settings.familyOf(round).isClassic(0b001))).toEqual([
      false,
      false,
      true,
      false,
    ]);
    expect(settings.decidedWithOthers(files(2).traces)).toBe(1);
    expect(settings.verdict(files(2))?.verdict).toMatchObject({ kind: 'valid' });
  });

  test('are invalid if two nodes switched to different ones', () => {
    const settings = new QuorumSettings(majorities, [...changed, { node: 'n3', number: 1, system: majorities }]);
    expect(settings.verdict(files(2))?.verdict).toMatchObject({
      kind: 'invalid',
      evidence: ['Quorum change 1: n1 changed to N=3 L=3 R=1 F=2, n3 to N=3 L=2 R=2 F=3.'],
    });
  });

  test('are unknown if no trace records them', () => {
    const [, second, first] = changed;
    if (first === undefined || second === undefined) return expect.fail('there are two changes');
    const settings = (claims: readonly (typeof first)[]) => new QuorumSettings(majorities, claims).verdict(files(2));
    expect(settings([first])?.verdict).toMatchObject({ kind: 'unknown' });
    expect(settings([second])?.verdict).toMatchObject({ kind: 'unknown' });
    expect(settings([second, first])?.verdict).toMatchObject({ kind: 'valid' });
  });

  test('need no verdict if they were never changed', () => {
    expect(new QuorumSettings(majorities, []).verdict(files(0))).toBeNull();
  });
});

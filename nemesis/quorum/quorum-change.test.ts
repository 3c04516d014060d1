import { describe, expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { type CardinalitySystem, type QuorumSystem, quorumObjection, systemText } from '#quorums';
import { drawQuorumsFault, otherQuorums, quorumChangeDeck } from './quorum-change.ts';

const five: CardinalitySystem = { kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 };
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('the alternative quorums', () => {
  test.each<QuorumSystem>([
    five,
    { ...five, fast: null },
    { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 },
    { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 },
    { kind: 'cardinality', nodes: 31, phase1: 16, classic: 16, fast: 24 },
  ])('are safe, different, and keep the round kinds: %o', (system) => {
    const others = otherQuorums(system);
    const texts = others.map(systemText);
    expect(others.length).toBeGreaterThan(0);
    expect(new Set(texts).size).toBe(others.length);
    expect(texts).not.toContain(systemText(system));
    expect(others.map((other) => quorumObjection(other)).filter((objection) => objection !== null)).toEqual([]);
    const hasFast = system.kind === 'grid' || system.fast !== null;
    expect(others.every(({ fast }) => (fast !== null) === hasFast)).toBe(true);
  });

  test('survive a crash if possible', () => {
    expect(otherQuorums(five).map(systemText)).toEqual([
      'N=5 L=3 R=4 F=4',
      'N=5 L=4 R=2 F=4',
      'N=5 L=4 R=3 F=4',
      'N=5 L=4 R=4 F=4',
    ]);
  });

  test('do not exist for a single node', () => {
    const alone = { ...five, nodes: 1, phase1: 1, classic: 1, fast: 1 };
    expect(quorumChangeDeck(alone, ['quorums'], seededRng(1))).toBeNull();
  });
});

test('changes start during the other faults of the run', () => {
  const during = (kinds: Parameters<typeof quorumChangeDeck>[1]) => {
    const deck = quorumChangeDeck(five, kinds, seededRng(1)) ?? expect.fail('there are other quorums');
    const faults = Array.from({ length: 10 }, () => drawQuorumsFault(deck.deal(), nodes, seededRng(2)));
    return new Set(faults.map((fault) => fault.during?.kind ?? null));
  };
  expect(during(['quorums', 'clock'])).toEqual(new Set([null]));
  expect(during(['quorums', 'kill'])).toEqual(new Set([null, 'kill']));
  expect(during(['partition', 'quorums', 'pause'])).toEqual(new Set([null, 'partition', 'pause']));
});

import { expect, test } from 'vitest';
import type { QuorumSystem } from '#quorums';
import { comparison, usualCircumstances } from '#quorums/report';
import { crashFigures } from '../measure/crash-figures.ts';
import { comparedCrashes } from './crashes-text.ts';
import { gainsAndLosses } from './gains-and-losses.ts';

const today: QuorumSystem = { kind: 'cardinality', nodes: 7, phase1: 4, classic: 4, fast: null };

/** Nodes with a delay of `ms` between any two. */
function sentences(candidate: QuorumSystem, ms: number | null = null): readonly string[] {
  const names = Array.from({ length: 7 }, (_, index) => `n${index + 1}`);
  const delays = {
    nodes: names,
    ms: names.map((from) => names.map((to) => (from === to ? 0 : (ms ?? 0)))),
    leader: null,
    clients: null,
  };
  const { a, b } = comparison(today, candidate, { ...usualCircumstances, ...(ms !== null && { delays }) });
  const figuresOf = (system: QuorumSystem) => crashFigures(system, { hasLeader: true, needs: 'phase2' }, []);
  return gainsAndLosses(a.price, b.price, comparedCrashes(figuresOf(today), figuresOf(candidate), false));
}

test('fast rounds are faster with uniform delays, but survive fewer crashes', () => {
  expect(sentences({ ...today, fast: 6 }, 10)).toEqual([
    "Faster: with your delays, a write takes 20 ms on the fast path, and 40 ms on today's classic path.",
    'Without collisions, the fast path survives 1 crash.',
  ]);
});

test('without delays only message delays are counted, and a small classic quorum behind a fast round is no gain', () => {
  expect(sentences({ ...today, phase1: 5, classic: 3, fast: 5 })).toEqual([
    "Probably faster: a write waits for 2 message delays on the fast path, and for 4 on today's classic path. Use --latency to get times.",
    'Whichever nodes crash, writes survive 2 crashes, and 3 today.',
    'If the leader lives, writes survive 2 crashes, and 3 today.',
    'Without collisions, the fast path survives 2 crashes.',
    'A leader change survives 2 crashes, and 3 today.',
  ]);
});

test('the same quorums change nothing', () => {
  expect(sentences(today, 10)).toEqual([
    "As fast as today: with your delays, a write takes 40 ms on the classic path, and 40 ms on today's classic path.",
  ]);
});

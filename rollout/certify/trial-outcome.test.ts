import { expect, test } from 'vitest';
import type { NamedVerdict } from '#interfaces';
import { quorumFamily } from '#quorums';
import { judgeClaims } from '../../definitions/claims/claim-verdicts.ts';
import { sizes } from './testing/sizes.ts';
import { isOnWayBack, safetyViolations, trialOutcome } from './trial-outcome.ts';

const history: NamedVerdict = { checker: 'linearizability', verdict: { kind: 'valid', evidence: [] } };

/** n1 votes for a, and n2 for b in a later round. Each of `deciders` counts its own vote as a quorum. */
function violations(quorums: string, deciders: readonly string[]): ReturnType<typeof safetyViolations> {
  const votes = ['a', 'b'].map(
    (value, place) => ({ node: `n${place + 1}`, instance: 1, round: place + 1, roundKind: 'classic', value }) as const,
  );
  const run: Parameters<typeof judgeClaims>[0] = {
    nodes: ['n1', 'n2'],
    family: quorumFamily(sizes(quorums)),
    journals: votes.map(({ node, ...vote }) => ({
      node,
      state: 'complete',
      records: [{ record: 1, kind: 'vote', ...vote }],
    })),
    traces: votes.map(({ node, ...vote }) => ({
      node,
      state: 'complete',
      events: deciders.includes(node) ? [{ kind: 'decided', ...vote, voters: [node] }] : [],
    })),
  };
  const verdicts = judgeClaims(run);
  expect(verdicts.map(({ verdict }) => verdict.kind)).toContain('invalid');
  return safetyViolations([history, ...verdicts]);
}

test('nodes that decide different values are in conflict', () => {
  expect(violations('2/1/1', ['n1', 'n2']).conflict).toMatch(/n1 knows a to be chosen, n2 knows b/);
});

test('votes that only the declared quorums turn into two values are no conflict', () => {
  expect(violations('2/1/1', ['n2'])).toEqual({ conflict: null, twoChosen: expect.stringContaining('two values') });
});

test('counted votes that are no quorum are no violation of safety', () => {
  expect(violations('2/1/2', ['n2'])).toEqual({ conflict: null, twoChosen: null });
});

test('an invalid history is a conflict', () => {
  const stale: NamedVerdict = { ...history, verdict: { kind: 'invalid', evidence: ['a stale read'] } };
  expect(safetyViolations([stale]).conflict).toBe('linearizability: a stale read');
});

test('nodes that do not start have shown nothing', () => {
  expect(trialOutcome({ kind: 'error', sentence: 'n1 ended' }, '', ['n1', 'n1'])).toMatchObject({
    verdict: 'failed',
    hasServed: false,
    hasLeaderChange: false,
    conflict: null,
  });
});

test.each([
  ['report', 900, false],
  ['report', 1100, true],
  ['data', 1100, false],
] as const)(
  'a violation of the family %s at %i ms belongs to a rollback from 1000 ms on: %s',
  (family, atMs, expected) => {
    expect(isOnWayBack({ family, atMs }, [{ kind: 'quorums', outcome: 'effective', endMs: 1000 }])).toBe(expected);
  },
);

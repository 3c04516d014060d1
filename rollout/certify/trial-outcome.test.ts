import { expect, test } from 'vitest';
import { rowOf } from '#harness/judge';
import { storedPlan } from '#harness/plan';
import type { RunResults } from '#harness/report';
import type { NamedVerdict } from '#interfaces';
import { quorumFamily } from '#quorums';
import { judgeClaims } from '../../definitions/claims/claim-verdicts.ts';
import { violationOfKind } from '../../harness/judge/failure/testing/violation-of-kind.ts';
import { type MadeRun, madeRun } from '../../harness/judge/verdict/testing/made-run.ts';
import { sizes } from './testing/sizes.ts';
import { crashesOf, isOnWayBack, safetyViolations, trialOutcome } from './trial-outcome.ts';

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

const panic = violationOfKind('a panic', 'report');
const alarm = { node: 'db', message: 'two values' };
const assertion: NamedVerdict = { checker: 'assertion [one value]', verdict: { kind: 'invalid', evidence: [] } };
const undecided: NamedVerdict = { ...history, verdict: { kind: 'unknown', reasons: [] } };
const ofCheck = {
  row: rowOf('undecidedChecker'),
  verdict: 'unknown',
  sentence: 'it threw',
  isComplaint: true,
} as const;

test.each<[string, MadeRun, ReturnType<typeof crashesOf>]>([
  ['a panic', {}, { hasOnlyCrashes: true }],
  ['the end of a named process', { facts: { alarms: [{ ...alarm, isGeneric: true }] } }, { hasOnlyCrashes: true }],
  ['no violation', { violations: [] }, {}],
  ['a panic and wrong data', { violations: [panic, violationOfKind('lost')] }, {}],
  ['a panic and a stall', { violations: [panic, violationOfKind('stuck', 'stuck')] }, {}],
  ['an alarm', { facts: { alarms: [alarm] } }, {}],
  ['a failed assertion', { facts: { verdicts: [history, assertion] } }, {}],
  ['a panic and a check that throws', { findings: [ofCheck] }, { hasOnlyCrashes: true, complaint: 'it threw' }],
  [
    'a panic and an unchecked history',
    { facts: { verdicts: [undecided] } },
    { hasOnlyCrashes: true, complaint: expect.stringContaining('no verdict') },
  ],
])('only crashes may be cleared: a run with %s', (_, made, expected) => {
  const { judgement, violations: symptoms } = madeRun({ violations: [panic], ...made });
  expect(crashesOf({ ...judgement, plan: storedPlan(judgement.plan), symptoms } as RunResults)).toEqual(expected);
});

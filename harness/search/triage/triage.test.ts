import { expect, test } from 'vitest';
import { readJson, writeJson } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { Standing } from '#harness/judge';
import { storedPlan } from '#harness/plan';
import { resultsPath } from '#harness/report';
import { runFiles } from '#harness/stored';
import { preparePaxosRun } from '../../../cluster-node/system/plan/prepare-paxos-run.ts';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import type { ExplainedFailure } from '../explain/explain-failure.ts';
import type { Comparisons } from './comparisons.ts';
import { Triage, type TriagedRun, type TriageParts } from './triage.ts';

function storedRun(): string {
  const directory = testFolder('ballotproof-triage-');
  writeJson(runFiles(directory).plan, storedPlan(preparePaxosRun('register', { seed: '7', nodes: '3' })));
  return directory;
}

test('wrong data behind a new finding gets its own standing if it needs a fingerprint, or is from a custom check', async () => {
  const directory = storedRun();
  const violations = [
    violationOfKind('lost'),
    violationOfKind('garbage'),
    { ...violationOfKind('paid twice'), isCustom: true },
  ];
  const standings = async (namesTriggers: boolean): Promise<unknown> => {
    const parts: Partial<TriageParts> = { known: [], baseline: null, explains: false, namesTriggers };
    return (await new Triage(parts as TriageParts).sort({ directory, violations })).map(({ standing }) => standing?.is);
  };
  expect(await standings(false)).toEqual(['new', undefined, 'new']);
  expect(await standings(true)).toEqual(['new', 'new', 'new']);
});

/** A triage whose baseline gives the `standings` in turn, and a stored run with a lost write. */
function withBaseline(...standings: Standing['is'][]): Readonly<{ triage: Triage; run: TriagedRun }> {
  const run = { directory: storedRun(), violations: [violationOfKind('lost')] };
  writeJson(resultsPath(runFiles(run.directory)), {
    version: 1,
    plan: readJson(runFiles(run.directory).plan),
    verdict: 'invalid',
    findings: [],
    symptoms: run.violations,
  });
  const again = async (): Promise<Standing> => ({ is: standings.shift() ?? expect.fail('one comparison too many') });
  const baseline: Partial<Comparisons> = { standingOf: async () => ({ standing: await again(), again }) };
  const parts = { known: [], baseline, explains: false, runner: { say: () => undefined } };
  return { triage: new Triage(parts as unknown as TriageParts), run };
}

test.each([
  ['baseline', true, undefined],
  ['undecided', false, 'undecided'],
  ['new', false, 'new'],
] as const)('the trigger of an old violation is a finding unless it is old too: %s', async (is, isShared, found) => {
  const { triage, run } = withBaseline(is);
  const failure = { explained: { directories: { result: run.directory } } } as ExplainedFailure;
  expect(await triage.sharesTrigger(violationOfKind('lost'), failure)).toBe(isShared);
  expect((await triage.nextStray())?.violations[0]?.standing?.is).toBe(found);
});

test.each([
  ['baseline', 'baseline', 'baseline'],
  ['undecided', 'baseline', undefined],
  ['undecided', 'new', 'new'],
] as const)('two open failures of a kind that turn out %s and %s are %s', async (first, second, found) => {
  const { triage, run } = withBaseline('undecided', 'undecided', first, second);
  await triage.sort(run);
  await triage.sort(run);
  await triage.reconsider();
  expect((await triage.nextStray())?.violations[0]?.standing?.is).toBe(found);
});

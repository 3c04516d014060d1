import { expect, test } from 'vitest';
import type { Standing } from '../failure/sent-finding.ts';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { Comparison } from './comparison.ts';
import type { ExplainedPlan } from './explained-plan.ts';
import type { Observed } from './onset.ts';
import type { PairPlan } from './pair-plans.ts';

const planNamed = (scenario: string, seed = 1): RunPlan => ({ scenario, seed }) as RunPlan;
const pairPlan = (kind: PairPlan['kind'], mayExcuse = false): PairPlan => ({
  kind,
  mayExcuse,
  planOf: (seed) => planNamed(kind, seed),
  ...(kind === 'branch' ? { controls: [planNamed('control')] } : { steps: ['kill n1'] }),
});
const explained: ExplainedPlan = { plan: planNamed('explained'), faults: [], mayExcuse: true, isOwnSeedNew: false };

/** `failing`: such as "now short", for a build and a plan that always lose a write. `other`: those that have other wrong data. */
function comparison(failing: readonly string[], other: readonly string[] = []) {
  const [runs, said] = [[] as string[], [] as string[]];
  const made = new Comparison({
    violation: violationOfKind('lost'),
    plan: planNamed('found'),
    shortened: (plan) => plan,
    mayHide: () => true,
    say: (line) => said.push(line),
    log: () => undefined,
    run: async (build, { scenario }) => {
      const name = `${build} ${scenario}`;
      runs.push(name);
      const kinds = [...(failing.includes(name) ? ['lost'] : []), ...(other.includes(name) ? ['garbage'] : [])];
      const onsets = kinds.map(() => ({ step: 1, operations: 0 }));
      const ended: Partial<Observed> = {
        verdict: 'valid',
        proved: [],
        violations: kinds.map((kind) => violationOfKind(kind)),
        onsets,
      };
      return ended as Observed;
    },
  });
  return { made, runs, said };
}

test('five pairs from the first difference make a finding new, after the baseline has passed its controls', async () => {
  const { made, runs } = comparison(['now branch']);
  expect(await made.first([pairPlan('branch'), pairPlan('short')])).toEqual({
    is: 'new',
    evidence: 'fails 5 of 5 runs, and 0 of 5 on the baseline, from the moment at which the builds part',
  });
  expect(runs.slice(10)).toEqual(['baseline control']);
});

test('a change that only has worse luck from its first difference is not new', async () => {
  const everywhere = ['short', 'explained'].flatMap((plan) => [`now ${plan}`, `baseline ${plan}`]);
  const { made } = comparison(['now branch', 'baseline control', ...everywhere]);
  expect(await made.first([pairPlan('branch'), pairPlan('short')])).toBeNull();
  expect(await made.last(explained)).toEqual({
    is: 'baseline',
    evidence: 'fails 2 of 2 runs, and 2 of 2 on the baseline',
  });
});

test('the first short sequence that fails is printed, and that run does not count', async () => {
  const { made, runs, said } = comparison(['now short']);
  expect(await made.first([pairPlan('short')])).toMatchObject({ is: 'new' });
  expect(runs.filter((run) => run === 'now short')).toHaveLength(6);
  expect(said.join('\n')).toMatch(/fail in a fresh cluster.*\n +1\. kill n1$/);
});

test('an old bug in the same steps excuses nothing until the steps are explained', async () => {
  const { made } = comparison(['now short', 'baseline short', 'now explained']);
  expect(await made.first([pairPlan('short')])).toBeNull();
  expect(await made.last(explained)).toMatchObject({ is: 'new' });
});

test('a baseline that fails alike just after the difference excuses only its own kind of violation', async () => {
  const standing = (...given: Parameters<typeof comparison>): Promise<Standing | null> =>
    comparison(...given).made.first([pairPlan('branch', true)]);
  expect(await standing(['now branch', 'baseline branch'])).toMatchObject({ is: 'baseline' });
  expect(await standing(['now branch'], ['baseline branch'])).toBeNull();
});

test('a failure that never comes again stays undecided', async () => {
  const { made } = comparison([]);
  expect(await made.first([pairPlan('branch'), pairPlan('short')])).toBeNull();
  expect(await made.last(explained)).toMatchObject({ is: 'undecided' });
});

test('the trigger of an old violation is new if only the tested build fails with it', async () => {
  expect(await comparison(['now explained', 'baseline explained']).made.secondLook(explained)).toBeNull();
  expect(await comparison(['now explained']).made.secondLook(explained)).toMatchObject({ is: 'new' });
});

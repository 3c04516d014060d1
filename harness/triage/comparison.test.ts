import { expect, test } from 'vitest';
import type { Standing } from '../failure/sent-finding.ts';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import { faultSubject } from '../judge/proofs.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { Comparison, type ComparisonParts } from './comparison.ts';
import type { ExplainedPlan } from './explained-plan.ts';
import type { Observed } from './onset.ts';
import type { PairPlan } from './pair-plans.ts';

const planNamed = (scenario: string, seed = 1): RunPlan => ({ scenario, seed }) as RunPlan;
const round = { steps: [], live: [0], spanMs: 1 };
const pairPlan = (kind: PairPlan['kind'], mayExcuse = false): PairPlan => ({
  kind,
  mayExcuse,
  planOf: (seed) => planNamed(kind, seed),
  ...(kind === 'branch' ? { controls: [planNamed('control')] } : { round }),
});
const explained: ExplainedPlan = {
  plan: planNamed('explained'),
  faults: [],
  mayExcuse: true,
  isDamagedStart: false,
  isOwnSeedNew: false,
};

/** `failing`: such as "now short", for a build and a plan that always lose a write. `other`: those that have other wrong data. */
function comparison(
  failing: readonly string[],
  other: readonly string[] = [],
  isOnBaseline = false,
  parts: Partial<ComparisonParts> = {},
) {
  const [runs, said] = [[] as string[], [] as string[]];
  const made = new Comparison({
    violation: violationOfKind('lost'),
    plan: planNamed('found'),
    isSimulated: true,
    shortened: (plan) => plan,
    mayHide: () => true,
    isOnBaseline: () => isOnBaseline,
    log: (line) => said.push(line),
    run: async (build, { scenario }) => {
      const name = `${build} ${scenario}`;
      runs.push(name);
      const kinds = [...(failing.includes(name) ? ['lost'] : []), ...(other.includes(name) ? ['garbage'] : [])];
      const onsets = kinds.map(() => ({ step: 1, operations: 0 }));
      const ended: Partial<Observed> = {
        verdict: 'valid',
        proved: [],
        violations: kinds.map((kind) => ({ ...violationOfKind(kind), isAtStart: true })),
        onsets,
      };
      return ended as Observed;
    },
    ...parts,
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

test('a finding that only a branch has shown to be new is old if the baseline fails with the explained steps', async () => {
  const rechecked = async (failing: readonly string[]): Promise<Standing | null> => {
    const { made } = comparison(['now branch', 'now explained', ...failing]);
    expect(await made.first([pairPlan('short'), pairPlan('branch')])).toMatchObject({ is: 'new' });
    expect(made.dependsOnBranch).toBe(true);
    return made.recheck(explained);
  };
  expect(await rechecked([])).toBeNull();
  expect(await rechecked(['baseline explained'])).toMatchObject({ is: 'baseline' });
});

test('a baseline that never looks at its clock survives a wrong one, but any other step has to take effect', async () => {
  const standing = async (fault: string): Promise<string> =>
    (await comparison(['now explained']).made.last({ ...explained, faults: [faultSubject(fault)] })).is;
  expect([await standing('clock'), await standing('kill')]).toEqual(['new', 'undecided']);
});

test('the first short sequence that fails is printed, and that run does not count', async () => {
  const { made, runs, said } = comparison(['now short']);
  expect(await made.first([pairPlan('short')])).toMatchObject({ is: 'new' });
  expect(made.newRound).toBe(round);
  expect(runs.filter((run) => run === 'now short')).toHaveLength(6);
  expect(said.join('\n')).toMatch(
    /^ +1 fault in a fresh cluster, .*: it fails\n.*this build has it, and the baseline does not/,
  );
});

test('an old bug in the same steps excuses nothing until the steps are explained', async () => {
  const { made } = comparison(['now short', 'baseline short', 'now explained']);
  expect(await made.first([pairPlan('short')])).toBeNull();
  expect(await made.last(explained)).toMatchObject({ is: 'new' });
  expect(made.newRound).toBeUndefined();
});

test('a baseline that fails alike just after the difference excuses only its own kind of violation', async () => {
  const standing = (...given: Parameters<typeof comparison>): Promise<Standing | null> =>
    comparison(...given).made.first([pairPlan('branch', true)]);
  expect(await standing(['now branch', 'baseline branch'])).toMatchObject({ is: 'baseline' });
  expect(await standing(['now branch'], ['baseline branch'])).toBeNull();
});

test('a damaged start is old if the baseline has its message, and fails to start as often with any message', async () => {
  const standing = async (failing: readonly string[], isOnBaseline: boolean): Promise<string> => {
    const { made } = comparison(failing, ['now explained', 'baseline explained'], isOnBaseline);
    return (await made.last({ ...explained, isDamagedStart: true })).is;
  };
  expect(await standing([], true)).toBe('baseline');
  expect(await standing([], false)).toBe('undecided');
  // Each start of the tested build has this message, and no start of the baseline.
  expect(await standing(['now explained'], true)).not.toBe('baseline');
});

test('a damaged start is new if only the tested build fails to start, whatever its messages are', async () => {
  const last = async (isDamagedStart: boolean): Promise<Standing> =>
    comparison([], ['now explained']).made.last({ ...explained, isDamagedStart });
  expect(await last(true)).toMatchObject({ is: 'new', evidence: expect.stringContaining('5 of 5') });
  expect(await last(false)).toMatchObject({ is: 'undecided' });
});

test('wrong data of the baseline may hide other wrong data, but no crash', async () => {
  const standing = async (family: 'data' | 'report'): Promise<string> => {
    const violation = violationOfKind('lost', family);
    return (await comparison(['now explained'], ['baseline explained'], false, { violation }).made.last(explained)).is;
  };
  expect([await standing('data'), await standing('report')]).toEqual(['undecided', 'new']);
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

test('a second look says so if the time ends before the baseline has run the trigger', async () => {
  const ifLate: Standing = { is: 'undecided' };
  const { made: late } = comparison([], [], false, { run: async () => null });
  expect(await late.secondLook(explained, ifLate)).toBe(ifLate);
  expect(await late.secondLook({ ...explained, isOwnSeedNew: true }, ifLate)).toBe(ifLate);
  expect(await comparison(['now explained', 'baseline explained']).made.secondLook(explained, ifLate)).toBeNull();
});

import { expect, test } from 'vitest';
import { quorumsArgument } from '#definitions';
import type { MeasuredStep, QuorumProbe } from '#nemesis';
import { certifiedStep, proofsOfSteps, stepParts, stepsTogether } from './certified-steps.ts';
import { testChange } from './test-change.ts';
import { failedTrial } from './testing/failed-trial.ts';
import { sizes } from './testing/sizes.ts';
import type { TrialOutcome } from './trial-outcome.ts';

const settings = [sizes('5/3/3'), sizes('5/4/3')] as const;

function probe(count: number, isQuorum: boolean, hasWorked = isQuorum): QuorumProbe {
  const nodes = Array.from({ length: count }, (_, place) => `n${place + 1}`);
  return { phase: 'phase1', nodes, isQuorum, hasWorked, isCertain: false };
}

function step(probes: readonly QuorumProbe[], own: Partial<MeasuredStep> = {}): MeasuredStep {
  return { quorums: settings[1], voters: 5, isBack: false, probes, oldKeys: { due: 4, read: 4, lost: 0 }, ...own };
}

function ran(steps: readonly MeasuredStep[], own: Partial<TrialOutcome> = {}): TrialOutcome {
  const usual = { command: '', sentence: '', hasServed: true, hasLeaderChange: true, conflict: null, twoChosen: null };
  return { ...usual, verdict: 'valid', steps, ...own };
}

const right = step([probe(3, false), probe(4, true)]);
const keepsItsSize = step([probe(3, false, true), probe(4, true)]);
const needsMore = step([probe(3, false), probe(4, true, false)]);
const back = { quorums: settings[0], isBack: true };
const stuck = step([], { ...back, failure: { sentence: 'n1 did not start', isOutage: true } });
const lostWrite = ran([right], failedTrial(['data', 'a lost write']));

/** The last of `changes` repeats itself. `fresh`: what a fresh cluster shows; null: it cannot be measured. */
async function tested(changes: readonly TrialOutcome[], fresh: MeasuredStep | null = right, isOld = false) {
  const taken: TrialOutcome[] = [];
  const { hasPassed, runs, steps } = await testChange({
    settings,
    where: 'here',
    run: async ({ startsWith = settings[0], flags = [] }) => {
      if (flags.includes(quorumsArgument(startsWith))) return ran(fresh === null ? [] : [fresh]);
      return changes[taken.length] ?? changes.at(-1) ?? null;
    },
    take: (_, outcome) => taken.push(outcome),
    isOld: async () => isOld,
  });
  expect(taken).toEqual(runs);
  return { hasPassed, verdicts: runs.map(({ verdict }) => verdict).join(), sentence: runs.at(-1)?.sentence, steps };
}

test('a change that takes effect needs one run', async () => {
  expect(await tested([ran([right])])).toMatchObject({ hasPassed: true, verdicts: 'valid', steps: [right] });
});

test.each([
  [keepsItsSize, /^the change does not take effect: after the change to 5\/4\/3, n1, n2, n3 were enough for a new/],
  [needsMore, /^the change does not take effect: .* were not enough for a new round, although they are a phase-1/],
  [stuck, /^the nodes cannot go back: after the way back to 5\/3\/3, n1 did not start$/],
])('what two changed clusters show, and a fresh one does not, is an objection (%#)', async (seen, sentence) => {
  expect(await tested([ran([seen])])).toMatchObject({
    hasPassed: false,
    verdicts: 'unknown,invalid',
    sentence: expect.stringMatching(sentence),
  });
});

test('a quorum that has failed once is an accident', async () => {
  expect(await tested([ran([needsMore]), ran([right])])).toMatchObject({ hasPassed: true, verdicts: 'unknown,valid' });
});

test('no later run makes up for too few nodes that were enough', async () => {
  expect(await tested([ran([keepsItsSize]), ran([right])])).toMatchObject({
    hasPassed: false,
    sentence: expect.stringMatching(/^it was seen once that/),
    steps: [keepsItsSize],
  });
});

test('what a fresh cluster does too says nothing about the change, and is not shown as measured', async () => {
  expect(await tested([ran([keepsItsSize])], keepsItsSize)).toMatchObject({ hasPassed: true, steps: [{ probes: [] }] });
});

test('without a fresh cluster to compare, a doubt neither passes nor convicts', async () => {
  const { hasPassed, verdicts } = await tested([ran([keepsItsSize])], null);
  expect([hasPassed, verdicts]).toEqual([false, expect.not.stringContaining('valid')]);
});

test('a failure ends the test, unless it is old', async () => {
  expect(await tested([lostWrite, ran([right])])).toMatchObject({ hasPassed: false, verdicts: 'invalid' });
  expect(await tested([lostWrite, ran([right])], right, true)).toMatchObject({ hasPassed: true });
  expect(await tested([lostWrite], right, true)).toMatchObject({ hasPassed: false });
});

test('without time or without a valid run, the change has not passed', async () => {
  expect(await tested([])).toMatchObject({ hasPassed: false, verdicts: '' });
  expect(await tested([ran([], { verdict: 'unknown' })])).toMatchObject({ hasPassed: false });
});

test('a quorum that grows has to be measured wherever that is possible', () => {
  const required = (seen: MeasuredStep, isSimulated: boolean): readonly boolean[] =>
    proofsOfSteps([seen], settings, { isSimulated, hasRegisters: true }).map(({ isRequired }) => isRequired);
  const unseen = step([probe(4, true)]);
  expect([required(right, true), required(unseen, true), required(unseen, false)]).toEqual([[], [true], [false]]);
});

test('the lines of the steps add up what each environment has measured', () => {
  const wayBack = step([probe(3, true)], back);
  const steps = stepsTogether([[step([probe(3, false)]), wayBack], [step([probe(4, true)])]]);
  expect(stepParts(steps.map(certifiedStep)).map(({ label, items }) => `${label}: ${items.join()}`)).toEqual([
    'Step 1: 5/4/3. Measured afterwards: L=4. 4 of 4 old keys were read through a smallest quorum.',
    'Way back: 5/3/3 (measured: L at most 3). 4 of 4 old keys were read through a smallest quorum.',
  ]);
});

test('the quorums that fast rounds hide are named as not tested', () => {
  const fast = step([probe(3, false), probe(4, true)], { quorums: sizes('5/4/2/4') });
  const wanted = proofsOfSteps([fast], [sizes('5/4/3/4'), fast.quorums], { isSimulated: true, hasRegisters: true });
  expect(JSON.stringify(wanted)).toMatch(/the classic quorum after a step.*the fast quorum after a step/);
});

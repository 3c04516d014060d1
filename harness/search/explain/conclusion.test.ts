import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { withSteps } from '#nemesis';
import { type Answers, unanswered } from './answers.ts';
import { avoiding } from './avoidance.ts';
import { avoidedIn } from './avoided-in.ts';
import { conclusion } from './conclusion.ts';
import { explanationWords } from './explanation-words.ts';
import { lastStep } from './last-step.ts';
import { milderTwins } from './milder-twins.ts';
import { densePlan, faultsOf, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

/** The run fails if it has all its steps, however mild they are. `sentence`: its first line. */
async function concluded(plan: RunPlan, sentence = 'a write is lost', fresh: Answers['fresh'] = null) {
  const steps = stepsOf(plan);
  const lab = modelLaboratory((one) => (faultsOf(one).length === steps.length ? 'fails' : 'passes'));
  const [last, step] = [await lastStep({ plan, steps, signMs: null }, lab), steps.at(-1)];
  if (last === null || step === undefined) throw new Error('the run has not failed');
  const milder = await milderTwins(last.failing, step.index, { lab, mayRun: () => true });
  const answers: Answers = {
    ...unanswered(),
    fresh,
    stored: { last, milder, withKills: null, doesRepeat: true, struck: { step, call: null } },
  };
  const violation = { ...last.failing.violation, sentence };
  const found = { ...last.failing, violation, steps };
  const explained = explanationWords(conclusion(answers, { found, isCutShort: false }), { lines: [], remedy: '' });
  return { ...explained, avoided: avoidedIn(answers, explained) };
}

test('the loss of data is not called needless while an earlier step still has it', async () => {
  expect((await concluded(densePlan([on('power', 'n1')]))).notNeeded).toEqual(['the loss of unsynced data']);
  expect((await concluded(densePlan([on('power', 'n1'), on('power', 'n2')]))).notNeeded).toEqual([]);
});

test('a bug that needs many steps has its rate too', async () => {
  const ease = { failed: 2, tries: 9, steps: ['partition', 'power', 'partition', 'pause', 'kill'] };
  const fresh = { isMinimal: true, ease, best: null, measured: [], inVain: 0 } as unknown as Answers['fresh'];
  const { fails } = await concluded(densePlan([on('kill', 'n1')]), undefined, fresh);
  expect(fails).toBe('2/9 after partition + power + partition + pause + kill');
});

test('a hunt does not learn an event that never came', async () => {
  const plain = densePlan([on('kill', 'n1')]);
  const cue = { on: 'rename', nth: 1, withinMs: 70, afterMs: 0 } as const;
  const { avoided } = await concluded(
    withSteps(
      plain,
      plain.schedule.steps.map((step) => ({ ...step, cue })),
    ),
  );
  expect(avoided && faultsOf(avoiding(plain, [avoided]))).toEqual([]);
});

test('a trigger names its own failure if the first line has another', async () => {
  const plan = densePlan([on('kill', 'n1')]);
  const line = 'With no fault after this step, the failure is: a write is lost';
  expect((await concluded(plan, 'a later write is lost')).trigger?.twins).toContain(line);
  expect((await concluded(plan)).trigger?.twins).not.toContain(line);
});

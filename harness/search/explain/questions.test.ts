import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { explainedLines } from '#harness/report';
import { withSteps } from '#nemesis';
import { unanswered } from './answers.ts';
import { conclusion } from './conclusion.ts';
import { EarlyRuns } from './early-runs.ts';
import { type Experiment, type Experimenter, type Failed, OutOfTime } from './experimenter.ts';
import { explanationWords } from './explanation-words.ts';
import { likelyRuns } from './likely-runs.ts';
import { askQuestions, type Questions } from './questions.ts';
import { densePlan, faultsOf, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

const pauses = Array.from({ length: 9 }, () => [on('pause', 'n1'), on('pause', 'n2')]);
const stored = densePlan(...pauses, [on('pause', 'n1'), on('pause', 'n3'), on('kill', 'n2')]);
const hasKill = (plan: RunPlan): boolean => faultsOf(plan).some(({ kind }) => kind === 'kill');
const isFresh = ({ seed }: RunPlan): boolean => seed !== stored.seed;
const budget = 100;

/** A run ends at its first kill. */
async function modelRun(plan: RunPlan, fails: boolean): Promise<Experiment> {
  const schedule = plan.schedule.steps.map(({ isMuted: _muted, ...step }) => step);
  const all = stepsOf(withSteps(plan, schedule)).filter(({ index }) => plan.schedule.steps[index]?.isMuted !== true);
  const steps = all.slice(0, all.findIndex(({ fault }) => fault.kind === 'kill') + 1);
  const run = await modelLaboratory(() => (fails ? 'fails' : 'passes')).run(plan, '');
  return run.outcome === 'fails' ? { ...run, steps } : run;
}

type Setting = Omit<Questions, 'found'> &
  Partial<Record<'workers' | 'runsMax', number>> & { doesRepeat?: boolean; signMs?: number };

/** Each run takes one turn of the event loop. `turns` counts those, and `started` the runs. */
async function explain(
  fails: (plan: RunPlan) => boolean,
  { workers = 1, runsMax = 99, doesRepeat = true, signMs, ...more }: Setting = {},
) {
  const whole = (await modelRun(stored, true)) as Failed;
  const found = { ...whole, violation: { ...whole.violation, atMs: signMs ?? null } };
  const questions = { ...more, found };
  const used = { turns: 0, started: 0 };
  let turn: Promise<void> | null = null;
  const runs = new EarlyRuns(async ({ plan, keepsMessages }) => {
    used.started += 1;
    turn ??= new Promise(setImmediate).then(() => void ([turn, used.turns] = [null, used.turns + 1]));
    await turn;
    return { ...(await modelRun(plan, fails(plan))), ...(keepsMessages && { callOf: async () => null }) };
  });
  const likely = () =>
    likelyRuns({
      search: (guessing) => askQuestions(questions, unanswered(), guessing),
      budget,
      known: (asked) => runs.known(asked),
      guessed: ({ plan, keepsMessages }, outcome) => ({
        ...found,
        ...(keepsMessages && { callOf: async () => null }),
        ...(isFresh(plan) && { steps: [] }),
        plan,
        outcome,
        cost: 1,
      }),
    });
  const [plans, lines]: [RunPlan[], string[]] = [[], []];
  const lab: Experimenter = {
    left: () => budget - plans.length,
    repeats: async () => doesRepeat,
    run: async (plan, question, options) => {
      if (plans.length === runsMax) throw new OutOfTime();
      plans.push(plan);
      lines.push(question);
      return runs.result({ plan, ...options }, workers, likely);
    },
  };
  const answers = unanswered();
  const isCutShort = await askQuestions(questions, answers, lab).then(
    () => false,
    (error: unknown) => {
      if (error instanceof OutOfTime) return true;
      throw error;
    },
  );
  await runs.stop();
  const explained = explanationWords(conclusion(answers, { found, isCutShort }), { remedy: '', lines });
  return { explained, plans, lines, ...used };
}

test('a long run is never repeated if its last episode fails alone', async () => {
  const { explained, plans } = await explain(hasKill);
  expect(plans.every(isFresh)).toBe(true);
  expect(explained).toMatchObject({
    trigger: { isOfShortRun: true, twins: expect.arrayContaining(['In that run, the failure is: a write is lost']) },
    enough: { steps: ['a kill of a node'], rounds: 8 },
    notNeeded: ['20 other faults of the run'],
    gap: null,
  });
});

test.each<[string, Setting, typeof hasKill]>([
  ['its first sign comes early', { signMs: 2500 }, hasKill],
  ['that decides whether it is new', { suspected: [] }, hasKill],
  ['no fresh cluster fails', {}, (plan) => hasKill(plan) && !isFresh(plan)],
])('the trigger is a step of the run itself if %s', async (_why, setting, fails) => {
  const { trigger } = (await explain(fails, setting)).explained;
  expect([trigger?.window, trigger?.isOfShortRun]).toEqual([21, undefined]);
});

test('a measured run is the failing twin, and a short run without faults is the passing one', async () => {
  const { lines, plans } = await explain(hasKill);
  expect(lines.map((line) => line.replaceAll(/\d{4,}/g, 'N'))).toEqual([
    'only the last 3 faults, in a fresh cluster',
    'without fault 1 of these 3',
    'without fault 1 of these 2',
    'those faults with seed N',
    'those faults with seed N',
    'a fresh cluster without any fault',
  ]);
  expect(plans.at(-1)?.schedule.steps.findIndex(({ isCut }) => isCut)).toBe(5 * 3);
});

test('a failure that needs no fault is called so', async () => {
  expect((await explain(() => true)).explained).toMatchObject({ needsNoFault: true, trigger: null, enough: null });
});

test.each([{}, { suspected: [] }])('a system that does not repeat has no trigger: %j', async (setting) => {
  expect((await explain(hasKill, { ...setting, doesRepeat: false })).explained).toMatchObject({
    trigger: null,
    gap: expect.stringContaining('the system does not repeat'),
    directories: { passingTwin: null },
  });
});

test('a twin that passes by chance is not believed if the run fails without any fault', async () => {
  const { explained } = await explain((plan) => !isFresh(plan) && faultsOf(plan).length !== 20);
  expect(explained).toMatchObject({ needsNoFault: true, trigger: null, enough: null });
});

test('an explanation that is cut short lists its experiments, and says that it lacks a control', async () => {
  expect(explainedLines((await explain(hasKill, { runsMax: 2 })).explained).join('\n')).toMatch(
    /^Steps: +1\. [^]*^So far: +only the last 3 faults[^]*may need no fault/m,
  );
});

test('no explanation that is cut short has a trigger, and also says that the failure may need no fault', async () => {
  const inRunItself = (plan: RunPlan): boolean => hasKill(plan) && !isFresh(plan);
  const gaps = new Set<string | null>();
  for (let runsMax = 1; runsMax < 12; runsMax++) {
    const { trigger, gap } = (await explain(inRunItself, { runsMax })).explained;
    if (trigger !== null) gaps.add(gap);
  }
  expect([...gaps].join()).toContain('it may only have shifted the timing');
  expect([...gaps].join()).not.toContain('may need no fault');
});

test.each([{}, { suspected: [] }])('more workers give the same explanation in fewer turns: %j', async (setting) => {
  const one = await explain(hasKill, setting);
  for (const workers of [2, 16]) {
    const { explained, plans, turns, started } = await explain(hasKill, { ...setting, workers });
    expect([explained, plans]).toEqual([one.explained, one.plans]);
    expect(turns).toBeLessThanOrEqual((one.turns * 2) / 3);
    expect(started).toBeLessThanOrEqual(one.started * 1.25);
  }
});

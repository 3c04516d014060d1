import { expect, test } from 'vitest';
import type { RunPlan } from '../plan/run-plan.ts';
import { explainedLines } from '../report/explained.ts';
import { unanswered, withoutVoidAnswers } from './answers.ts';
import { conclusion } from './conclusion.ts';
import { EarlyRuns } from './early-runs.ts';
import { type Experiment, type Experimenter, type Failed, OutOfTime } from './experimenter.ts';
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
  const schedule = plan.schedule.map(({ isMuted: _muted, ...step }) => step);
  const all = stepsOf({ ...plan, schedule }).filter(({ index }) => plan.schedule[index]?.isMuted !== true);
  const steps = all.slice(0, all.findIndex(({ fault }) => fault.kind === 'kill') + 1);
  const run = await modelLaboratory(() => (fails ? 'fails' : 'passes')).run(plan, '');
  return run.outcome === 'fails' ? { ...run, steps } : run;
}

type Setting = Omit<Questions, 'found'> & Partial<Record<'cost' | 'workers' | 'runsMax', number>>;

/** Each run takes one turn of the event loop. `turns` counts those, and `started` the runs. */
async function explain(
  fails: (plan: RunPlan) => boolean,
  { cost = 1e6, workers = 1, runsMax = 99, ...more }: Setting = {},
) {
  const found = { ...((await modelRun(stored, true)) as Failed), cost };
  const questions = { ...more, found };
  const used = { turns: 0, started: 0 };
  let turn: Promise<void> | null = null;
  const runs = new EarlyRuns(async ({ plan }) => {
    used.started += 1;
    turn ??= new Promise(setImmediate).then(() => void ([turn, used.turns] = [null, used.turns + 1]));
    await turn;
    return modelRun(plan, fails(plan));
  });
  const likely = () =>
    likelyRuns({
      search: (guessing) => askQuestions(questions, unanswered(), guessing),
      budget,
      known: (asked) => runs.known(asked),
      guessed: ({ plan }, outcome) => ({ ...found, ...(isFresh(plan) && { steps: [] }), plan, outcome, cost: 1 }),
    });
  const [plans, lines]: [RunPlan[], string[]] = [[], []];
  const lab: Experimenter = {
    left: () => budget - plans.length,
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
  return { ...conclusion(withoutVoidAnswers(answers), { found, isCutShort, remedy: '', lines }), plans, ...used };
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
  ['it is short', { cost: 1 }, hasKill],
  ['that decides whether it is new', { suspected: [] }, hasKill],
  ['no fresh cluster fails', {}, (plan) => hasKill(plan) && !isFresh(plan)],
])('the trigger is a step of the run itself if %s', async (_why, setting, fails) => {
  const { trigger } = (await explain(fails, setting)).explained;
  expect([trigger?.window, trigger?.isOfShortRun]).toEqual([21, undefined]);
});

test('a twin that passes by chance is not believed if the run fails without any fault', async () => {
  const { explained } = await explain((plan) => !isFresh(plan) && faultsOf(plan).length !== 20);
  expect(explained).toMatchObject({ needsNoFault: true, trigger: null, enough: null });
});

test('an explanation that is cut short lists its experiments, and says that it lacks a control', async () => {
  expect(explainedLines((await explain(hasKill, { runsMax: 2 })).explained).join('\n')).toMatch(
    /^Enough: [^]*^So far: +only the last 3 faults[^]*may need no fault/m,
  );
});

test.each([1, 1e6])('more workers give the same explanation in fewer turns: cost %i', async (cost) => {
  const one = await explain(hasKill, { cost });
  for (const workers of [2, 16]) {
    const { explained, plans, turns, started } = await explain(hasKill, { cost, workers });
    expect([explained, plans]).toEqual([one.explained, one.plans]);
    expect(turns).toBeLessThanOrEqual((one.turns * 2) / 3);
    expect(started).toBeLessThanOrEqual(one.started * 1.25);
  }
});

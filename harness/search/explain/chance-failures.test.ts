import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { withSteps } from '#nemesis';
import { unanswered } from './answers.ts';
import { conclusion } from './conclusion.ts';
import type { Experiment, Failed } from './experimenter.ts';
import { askQuestions } from './questions.ts';
import { densePlan, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

const chance = 0.15;

/** The run fails after each step with that chance, also after a muted one. Any change of a step changes the luck of all later ones. */
async function chanceRun(plan: RunPlan): Promise<Experiment> {
  const all = stepsOf(
    withSteps(
      plan,
      plan.schedule.steps.map(({ isMuted: _muted, ...step }) => step),
    ),
  );
  const isLive = ({ index }: (typeof all)[number]): boolean => plan.schedule.steps[index]?.isMuted !== true;
  let luck = String(plan.seed);
  const at = all.findIndex((step) => {
    luck = hash('sha1', `${luck} ${isLive(step) && step.fault.kind}`);
    return Number.parseInt(luck.slice(0, 4), 16) < chance * 2 ** 16;
  });
  const run = await modelLaboratory(() => (at < 0 ? 'passes' : 'fails')).run(plan, '');
  return run.outcome === 'fails' ? { ...run, steps: all.slice(0, at + 1).filter(isLive) } : run;
}

test.each(['kill', 'power'] as const)(
  'a failure that comes by chance is seldom blamed on a fault: %s',
  async (kind) => {
    const stored = densePlan(...Array.from({ length: 60 }, () => [on(kind, 'n1')]));
    let [blamed, asCertain] = [0, 0];
    for (let number = 1; number <= 200; number += 1) {
      const run = await chanceRun({ ...stored, seed: number * 10_000 });
      if (run.outcome !== 'fails') continue;
      const [found, answers] = [{ ...run, cost: 1e6 } satisfies Failed, unanswered()];
      await askQuestions({ found }, answers, { left: () => 100, repeats: async () => true, run: chanceRun });
      const { needsNoFault, mayNeedNoFault = false } = conclusion(answers, { found, isCutShort: false });
      if (!needsNoFault) blamed += 1;
      if (!needsNoFault && !mayNeedNoFault) asCertain += 1;
    }
    expect(asCertain).toBeLessThanOrEqual(3);
    expect(blamed).toBeLessThanOrEqual(20);
  },
);

import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { stepInstruction } from '#harness/report';
import { orderOf } from '#harness/report/testing';
import type { Fault } from '#interfaces';
import { aimedGrudge, type FaultStep, hitLinks, hitNodes, withSteps } from '#nemesis';
import { avoidedOf, avoiding } from './avoidance.ts';
import { candidateRounds } from './candidate-rounds.ts';
import type { Failed } from './experimenter.ts';
import { freshPlan, lastEpisodes } from './fresh-plans.ts';
import { milderTwins } from './milder-twins.ts';
import { roundWords } from './step-words.ts';
import { densePlan, faultsOf, modelLaboratory, on, stepsOf } from './testing/model-laboratory.ts';

const roles = [
  { name: 'api', nodes: ['api1', 'api2'], servesClients: true },
  { name: 'db', nodes: ['db'], servesClients: false, faults: ['power', 'pause'] },
  { name: 'worker', nodes: ['worker'], servesClients: false },
];
const nodes = roles.flatMap((role) => role.nodes);

function shop(faults: readonly Fault[], fields: Partial<FaultStep> = {}): RunPlan {
  const plan = densePlan(faults);
  return withSteps(
    { ...plan, nodes, roles },
    plan.schedule.steps.map((step) => ({ ...step, ...fields })),
  );
}

function wordsOf(plan: RunPlan, anchor: string | null = null): readonly string[] {
  const steps = stepsOf(plan).map((step) => ({ ...step, anchor }));
  return candidateRounds(plan, steps, null).flatMap((round) => {
    const nouns = roundWords(round, plan).map(({ words }) => words);
    const [own, earlier] = [roundWords(round, plan, 0), nouns.map(orderOf)].map((orders) =>
      orders.map((one) => stepInstruction(one, { isLast: true })),
    );
    expect(own).toEqual(earlier);
    return nouns;
  });
}

async function mildest(trigger: Fault, fails: (fault: Fault) => boolean): Promise<readonly string[]> {
  const lab = modelLaboratory((plan) => (faultsOf(plan).some(fails) ? 'fails' : 'passes'));
  const first = (await lab.run(shop([trigger]), '')) as Failed;
  return wordsOf((await milderTwins(first, 0, { lab, mayRun: () => true })).failing.plan);
}

test('steps name roles, and call no node of another program a follower', () => {
  const faults = [on('pause', 'db'), on('kill', 'api1', 'worker'), on('kill', 'api2'), on('kill', 'api1', 'api2')];
  expect(wordsOf(shop(faults, { aim: 'leader', standIn: 'api1' }))).toEqual([
    'a pause of db',
    'a kill of the leader of api and worker',
    'a kill of a node of api other than its leader',
    'a kill of all nodes of api',
  ]);
});

test('a step that has followed its event to another role keeps to that role', () => {
  const cue = { on: 'sync', nth: 1, withinMs: 1, afterMs: 0 } as const;
  expect(wordsOf(shop([on('pause', 'api1')], { aim: 'cue', standIn: 'api1', cue }), 'db')).toEqual([
    'a pause of db, just after db began a sync',
  ]);
});

test('twins find the role and the link that matter, and inject nothing that a role forbids', async () => {
  expect(await mildest(on('pause', ...nodes), (fault) => hitNodes(fault).includes('worker'))).toEqual([
    'a pause of worker',
  ]);
  const cut = { kind: 'partition', variant: 'isolate', grudge: aimedGrudge('isolate', nodes, ['api1']) } as const;
  expect(await mildest(cut, (fault) => hitLinks(fault).some(({ to }) => to === 'db'))).toEqual([
    'a partition that cuts a node of api off from db',
  ]);
  expect(await mildest(on('power', 'db'), () => true)).toEqual(['a power failure of db']);
});

test('repeated and avoided steps stay within their role', () => {
  const plan = shop([on('kill', 'api2'), on('kill', 'worker')]);
  const fresh = freshPlan(plan, lastEpisodes(plan, stepsOf(plan), 0), 1, 2).plan;
  expect(faultsOf(fresh).flatMap(hitNodes)).toEqual(['api2', 'worker', 'api1', 'worker']);
  const avoided = avoidedOf({ step: plan.schedule.steps[0] as FaultStep, place: null, enough: [] }, plan);
  expect(faultsOf(avoiding(fresh, [avoided])).flatMap(hitNodes)).toEqual(['worker', 'worker']);
});

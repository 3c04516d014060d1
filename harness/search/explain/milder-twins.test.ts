import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import type { Failed } from './experimenter.ts';
import { differenceWords } from './explanation-words.ts';
import { milderTwins } from './milder-twins.ts';
import { densePlan, faultsOf, modelLaboratory, on } from './testing/model-laboratory.ts';

async function twinsOf(trigger: Fault, fails: (fault: Fault) => boolean, mayRun = true) {
  const lab = modelLaboratory((plan) => (faultsOf(plan).some(fails) ? 'fails' : 'passes'));
  const first = (await lab.run(densePlan([trigger]), '')) as Failed;
  const { failing, ...twins } = await milderTwins(first, 0, { lab, mayRun: () => mayRun });
  return { ...twins, mildest: faultsOf(failing.plan)[0], runs: lab.plans.length - 1 };
}

test('a kill of one node takes the place of a power failure of two, if that fails too', async () => {
  expect(await twinsOf(on('power', 'n1', 'n2'), () => true)).toMatchObject({
    mildest: on('kill', 'n1'),
    nearest: null,
    notNeeded: [{ kind: 'one-node' }],
  });
});

test('a milder fault that passes becomes the nearest twin', async () => {
  expect(await twinsOf(on('power', 'n1'), ({ kind }) => kind === 'power')).toMatchObject({
    mildest: on('power', 'n1'),
    nearest: { difference: { kind: 'kill' } },
    notNeeded: [],
    needsDataLoss: true,
  });
});

test('a kill loses its variant if the failure does not need it', async () => {
  const vanish: Fault = { kind: 'kill', variant: 'vanish', nodes: ['n1'] };
  const plain = { kind: 'plain-kill', variant: 'vanish' };
  expect(await twinsOf(vanish, (fault) => 'variant' in fault)).toMatchObject({ nearest: { difference: plain } });
  const { mildest, notNeeded } = await twinsOf(vanish, () => true);
  expect([mildest, notNeeded]).toEqual([on('kill', 'n1'), [plain]]);
});

test('a crash is moved across its call', async () => {
  const rules = [{ call: 'rename', outcome: 'halt-after' }];
  const crash = { kind: 'crash', variant: 'after-rename', nodes: ['n1'], ending: 'kill', rules } as unknown as Fault;
  const { twins } = await twinsOf(crash, (fault) => 'rules' in fault && fault.rules[0]?.outcome === 'halt-after');
  expect(twins.map(({ difference }) => differenceWords(difference))).toEqual([
    'If the node ends just before that rename',
  ]);
});

test('nothing is claimed without a run', async () => {
  expect(await twinsOf(on('power', 'n1', 'n2'), () => true, false)).toMatchObject({
    runs: 0,
    twins: [],
    notNeeded: [],
  });
});

import { seededRng } from '#foundation';
import type { RunPlan, SystemPlan, YamlValue } from '#harness/plan';
import { clientNodes, type Scene, sceneSorts } from '#nemesis';
import { equalNodes, recastScenes, scenePlan } from '../explain/scenes/scene-plan.ts';
import { at } from './located.ts';
import type { OpenTestFile } from './open-test-file.ts';
import { type TestFile, usual } from './test-file.ts';
import { namedNodes, oneNode, readSceneStep } from './written-scene.ts';

/** The steps and the plans of a file with `scene`. `base`: a plan with drawn scenes. @throws UsageError with the file and the line */
export function openScene(
  yaml: YamlValue,
  { scene: written = [], leader, changed, rounds = usual.plays }: TestFile,
  base: RunPlan,
  { can, quorums, changeTarget }: SystemPlan<unknown>,
): Pick<OpenTestFile, 'steps' | 'plan'> {
  const cast = { nodes: base.nodes, clientNodes: clientNodes(base), hasLeader: can.has('leader') };
  if (leader !== undefined && !cast.hasLeader)
    throw yaml.at('leader').error('the definition has no "leader"; remove this key.');
  if (changed !== undefined && changeTarget === undefined)
    throw yaml.at('changed').error('"changed" needs the new quorums; add "change-to" to "options".');
  if (changed === undefined && changeTarget !== undefined)
    throw yaml.at('options', 'change-to').error('name the nodes that get these quorums in the key "changed".');
  const mixed = changeTarget && {
    changed: at(yaml.at('changed'), () => namedNodes(changed, changeTarget.procedure.nodes)),
  };
  const [ending] = base.schedule.steps.map(({ plan }) => (plan.on === 'quorums' ? plan.scenes?.ending : null));
  const steps = written.map((one, index) => {
    const where = yaml.at('scene', index);
    const step = at(where, () => readSceneStep(one, cast));
    const sorts = sceneSorts({ steps: [step] });
    if (sorts.includes('power') ? ending !== 'power' : sorts.includes('restart') && ending === null)
      throw where.error('this step needs nodes that keep their data in {data}.');
    return step;
  });
  if (steps.every(({ kind }) => kind !== 'turn'))
    throw yaml.at('scene').error('a message schedule needs a step with "waves"; add one.');
  const first = at(yaml.at('leader'), () => oneNode(leader ?? cast.clientNodes[0] ?? '', cast.clientNodes));
  const scene: Scene = { ...(cast.hasLeader && { leader: first }), ...mixed, steps };
  const groups = equalNodes(base.nodes, quorums);
  return {
    steps: steps.map((step) => ({ fault: 'request' in step ? step.request : step.kind })),
    plan: (seed) => ({
      plan: scenePlan({ ...base, seed }, recastScenes(scene, rounds, groups, seededRng(seed))),
      owners: null,
    }),
  };
}

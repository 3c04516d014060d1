import { invariant } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { QuorumFamily, Rng } from '#interfaces';
import { renamedScene, type Scene } from '#nemesis';
import { withWindows } from '../../lab/edit-plan.ts';

/** Scenes take their own time, so their window only has to cover the recovery. */
export const sceneWindowMs = 2000;
/** One of so many plays has the names as they are. */
const ownNamesEvery = 3;
/** Each set of nodes is examined, so larger clusters keep their names. */
const renamedNodesMax = 13;

/** The plan that plays only these scenes, once each. `plan` has to have a window of scenes. `goesOn`: as in `SceneDraws`. */
export function scenePlan(plan: RunPlan, listed: readonly Scene[], goesOn = false): RunPlan {
  const [fault] = plan.schedule.steps.flatMap(({ plan: own }) => (own.on === 'quorums' && own.scenes ? own : []));
  invariant(fault?.scenes !== undefined, 'the plan has message schedules');
  const { ending, mixed } = fault.scenes;
  const scenes = { seed: 0, ending, count: listed.length, listed, goesOn, ...(mixed !== undefined && { mixed }) };
  const step = {
    atMs: 0,
    healAfterMs: sceneWindowMs / 2,
    plan: { ...fault, choice: { variant: 'scenes' }, scenes },
  } as const;
  const times = { nemesisIntervalMs: sceneWindowMs, timeLimitMs: sceneWindowMs };
  return { ...withWindows({ ...plan, nemesis: 'quorum:scenes' }, [step]), ...times, isEdited: true };
}

/**
 * A scene `count` times. The number of a node, and the rounds that it has used before, decide who wins. So the nodes of each of the
 * `groups` swap their parts from play to play.
 */
export function recastScenes(
  scene: Scene,
  count: number,
  groups: readonly (readonly string[])[],
  rng: Rng,
): readonly Scene[] {
  const nodes = groups.flat();
  return Array.from({ length: count }, (_, play) => {
    const cast = play % ownNamesEvery === 0 ? nodes : groups.flatMap((group) => rng.shuffled(group));
    return renamedScene(scene, (node) => cast[nodes.indexOf(node)] ?? node);
  });
}

/** The groups of nodes that can take each other's place in every quorum. */
export function equalNodes(nodes: readonly string[], quorums: QuorumFamily): readonly (readonly string[])[] {
  if (nodes.length > renamedNodesMax) return [];
  const { frontNodes = 0 } = quorums;
  const paths = Array.from({ length: 2 ** nodes.length }, (_, set) =>
    [quorums.isPhase1(set), quorums.isClassic(set), quorums.isFast(set)].join(),
  );
  const areEqual = (one: number, other: number): boolean => {
    const both = (1 << one) | (1 << other);
    const keepsPaths = paths.every((own, set) => (set & both) !== 1 << one || own === paths[set ^ both]);
    return one === other || (one < frontNodes === other < frontNodes && keepsPaths);
  };
  return [...Map.groupBy(nodes, (_, one) => nodes.findIndex((_node, other) => areEqual(one, other))).values()];
}

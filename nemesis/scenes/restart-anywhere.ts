import type { Rng } from '#interfaces';
import { without } from '../grudge.ts';
import { joined } from './draw-quorums.ts';
import { sendersOf } from './play-turn.ts';
import type { Scene, SceneStep } from './scene.ts';
import { scenePolicy as policy } from './scene-policy.ts';

/** The same scene with a restart between any two of its steps, of nodes that may have voted or promised until then. Pure. */
export function withRestartAnywhere(scene: Scene, ending: 'kill' | 'power', rng: Rng): Scene {
  const { steps } = scene;
  const places = [...steps.keys()].filter((place) => nodesIn(steps.slice(0, place)).length > 0);
  if (places.length === 0) return scene;
  const place = rng.pick(places);
  const earlier = nodesIn(steps.slice(0, place));
  const next = steps.slice(place).filter((step) => step.kind === 'turn');
  // A loss does most harm at the nodes that the next turn asks. Its proposer would lose its request, or its office.
  const asked = without(nodesIn(next.slice(0, 1)), next.slice(0, 1).flatMap(sendersOf));
  const witnesses = earlier.filter((node) => asked.includes(node));
  const nodes = witnesses.length > 0 && rng.fraction() < policy.restartsAsked ? witnesses : [rng.pick(earlier)];
  return { ...scene, steps: steps.toSpliced(place, 0, { kind: ending, nodes }) };
}

function nodesIn(steps: readonly SceneStep[]): readonly string[] {
  const turns = steps.filter((step) => step.kind === 'turn');
  return joined(
    ...turns.flatMap((turn) => [sendersOf(turn), ...turn.waves.flatMap(({ to, unheard = [] }) => [to, unheard])]),
  );
}

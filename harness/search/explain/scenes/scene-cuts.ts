import { isDeepStrictEqual } from 'node:util';
import type { Scene, SceneStep, Wave } from '#nemesis';

/** One way to make a scene simpler. It gets each step with its place in the original, so any cuts can be combined. Null: the step goes. */
export type Cut = (step: SceneStep, place: number) => SceneStep | null;

const troubles = ['late', 'twice', 'overtakes', 'failing', 'unheard'] as const;

/** `milder`: those that decide the sort of the trigger. `coarse`: whole steps go. `fine`: a part of one does. Pure. */
export function sceneCuts({ leader, steps }: Scene): Readonly<Record<'milder' | 'coarse' | 'fine', readonly Cut[]>> {
  const only =
    (place: number, cut: Cut): Cut =>
    (step, at) =>
      at === place ? cut(step, at) : step;
  const calmer = troubles.map((key) => inWaves((waves) => waves.map(({ [key]: _gone, ...wave }) => wave as Wave)));
  const parts = (step: SceneStep): readonly Cut[] =>
    step.kind === 'turn' ? [...calmer, inWaves((waves) => waves.slice(0, 1))] : nodesOf(step).map(withoutNode);
  return {
    milder: [
      ...calmer,
      (step) => (step.kind === 'power' ? { kind: 'kill', nodes: step.nodes } : step),
      (step) => (step.kind === 'power' || step.kind === 'kill' ? null : step),
    ],
    coarse: [...(leader === undefined ? [] : actCuts(steps)), ...steps.map((_, place) => only(place, () => null))],
    fine: steps.flatMap((step, place) => parts(step).map((cut) => only(place, cut))),
  };
}

export function cutScene(scene: Scene, cuts: readonly Cut[]): Scene {
  const steps = scene.steps.flatMap(
    (step, place) => cuts.reduce<SceneStep | null>((left, cut) => left && cut(left, place), step) ?? [],
  );
  return { ...scene, steps: steps.map(withoutRepeatedWave) };
}

/** Each cut that changes a scene lowers this number. */
export function sceneSize({ steps }: Scene): number {
  const sizes = steps.flatMap((step) =>
    step.kind === 'turn'
      ? [8, ...step.waves.map((wave) => 2 * Object.keys(wave).length - 1)]
      : [step.kind === 'power' ? 16 : 8, nodesOf(step).length],
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

/**
 * With a leader, a request is of no use without the election before it, and together they are an *act*. These cuts drop one act, or keep
 * only a few that follow each other, and the last reads.
 */
function actCuts(steps: readonly SceneStep[]): readonly Cut[] {
  const endsAct = (step: SceneStep): boolean => 'request' in step && step.request !== 'lead';
  const acts = steps.map((_, place) => steps.slice(0, place).filter(endsAct).length);
  const keeping =
    (isKept: (act: number) => boolean): Cut =>
    (step, place) =>
      step.kind === 'cut-off' || (step.kind === 'free' && place > 0) || isKept(acts[place] ?? 0) ? step : null;
  return [...new Set(acts)].flatMap((first) => [
    keeping((act) => act !== first),
    ...[2, 3].map((length) => keeping((act) => first <= act && act < first + length)),
  ]);
}

function inWaves(change: (waves: readonly Wave[]) => readonly Wave[]): Cut {
  return (step) => (step.kind === 'turn' ? { ...step, waves: change(step.waves) } : step);
}

/** The nodes that a step can do without. */
function nodesOf(step: SceneStep): readonly string[] {
  if (step.kind === 'cut-off') return step.nodes.filter((node) => step.until?.includes(node) !== true);
  return 'nodes' in step ? step.nodes : [];
}

function withoutNode(node: string): Cut {
  return (step) =>
    !('nodes' in step) || step.nodes.length === 1 ? step : { ...step, nodes: step.nodes.filter((one) => one !== node) };
}

/** A turn that does not stop repeats its last wave anyway. */
function withoutRepeatedWave(step: SceneStep): SceneStep {
  if (step.kind !== 'turn' || step.stops === true) return step;
  const last = step.waves.findLastIndex((wave) => !isDeepStrictEqual(wave, step.waves.at(-1)));
  return { ...step, waves: step.waves.slice(0, last + 2) };
}

import type { Scene, SceneDraws } from './scene.ts';
import { scenePolicy, type Trouble } from './scene-policy.ts';

/** The `triggerSorts` of a scene. Held messages are like a partition, and late or repeated ones like a bad link. */
export function sceneSorts({ steps }: Scene): readonly string[] {
  const waves = steps.flatMap((step) => (step.kind === 'turn' ? step.waves : []));
  const losesPower = steps.some(({ kind }) => kind === 'power') || waves.some(({ failing = [] }) => failing.length > 0);
  return [
    'network',
    ...(waves.some(({ late = [], twice }) => twice === true || late.length > 0) ? ['link'] : []),
    ...(losesPower || steps.some(({ kind }) => kind === 'kill') ? ['restart'] : []),
    ...(losesPower ? ['power'] : []),
  ];
}

/** The draws in which no scene has one of these sorts, apart from `network`, which all have. */
export function drawsWithout(draws: SceneDraws, sorts: readonly string[]): SceneDraws {
  const { ending, troubles = Object.keys(scenePolicy.troubles) as readonly Trouble[] } = draws;
  const others = troubles.filter((trouble) => trouble !== 'late-messages' && trouble !== 'repeats');
  const fewer = {
    ...draws,
    ending: sorts.includes('restart') ? null : sorts.includes('power') ? ending && 'kill' : ending,
  };
  if (fewer.ending === ending && !sorts.includes('link')) return draws;
  return { ...fewer, troubles: [...new Set<Trouble>(['none', ...(sorts.includes('link') ? others : troubles)])] };
}

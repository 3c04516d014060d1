import type { Rng } from '#interfaces';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { drawPlotName } from './draw-plot.ts';
import { drawScene, type SceneSetting } from './draw-scene.ts';
import { LogDraft } from './log-draft.ts';
import { logPlots } from './log-plots.ts';
import { withRestartAnywhere } from './restart-anywhere.ts';
import type { Scene, SceneDraws } from './scene.ts';
import { type LogPlot, logPolicy, type Plot, scenePolicy, type Trouble } from './scene-policy.ts';

/** What is settled about a scene before its nodes and requests are drawn. */
export type SceneKind = Readonly<{
  trouble: Trouble;
  /** Absent: its requests are drawn freely. */
  plot?: LogPlot;
  /** How those requests go. Absent: that is drawn too. */
  free?: Readonly<{ plot: Plot; isFast: boolean }>;
  /** Whether a restart comes between any two of its steps (default: false). */
  restartsAnywhere?: boolean;
}>;

type Nodes = Readonly<{ quorums: NamedQuorums; hasLeader: boolean }>;

/** The kinds that a window may play, each as often as it is wanted. Pure. */
export function sceneKinds(draws: SceneDraws, { quorums, hasLeader }: Nodes): readonly SceneKind[] {
  const troubles = troublesOf(draws);
  const free = troubles.map((trouble): SceneKind => ({ trouble }));
  const plots = (Object.keys(logPolicy.plots) as readonly LogPlot[]).flatMap((plot): readonly SceneKind[] => {
    const { troubles: own, isFast = false } = logPolicy.plots[plot];
    if (!hasLeader || (isFast && !quorums.has('fast'))) return [];
    return own.filter((trouble) => troubles.includes(trouble)).map((trouble) => ({ trouble, plot }));
  });
  const all = [...(hasLeader ? free.filter((_, place) => place % logPolicy.freeEvery === 0) : free), ...plots];
  if (!troubles.includes('witnesses-restart')) return all;
  const calm = all
    .filter(({ trouble }) => trouble === 'none')
    .filter((_, place) => place % scenePolicy.anywhereEvery === 0);
  return [...all, ...calm.map((kind) => ({ ...kind, restartsAnywhere: true }))];
}

/** The same kind with more of it settled, so that it tells more about the rules that its scenes test. Pure. */
export function narrowedKind(kind: SceneKind, draws: SceneDraws, quorums: NamedQuorums, rng: Rng): SceneKind {
  if (kind.plot !== undefined || kind.free !== undefined) return kind;
  const isFast = drawsFast(kind.trouble, draws, quorums, rng);
  return { ...kind, free: { plot: drawPlotName(kind.trouble, isFast, rng), isFast } };
}

/** Pure. */
export function drawSceneOfKind(
  { trouble, plot, free, restartsAnywhere = false }: SceneKind,
  draws: SceneDraws,
  setting: Pick<SceneSetting, 'quorums' | 'leader' | 'tripsSeen'>,
  rng: Rng,
): Scene {
  const { quorums, leader } = setting;
  const ending = draws.ending === 'power' && rng.fraction() < scenePolicy.power ? 'power' : 'kill';
  const scene =
    plot === undefined || leader === null
      ? drawScene(
          { ...setting, trouble, ending, ...(free ?? { isFast: drawsFast(trouble, draws, quorums, rng) }) },
          rng,
        )
      : logPlots[plot](new LogDraft({ quorums, leader, trouble, ending: draws.ending && ending }, rng));
  return restartsAnywhere ? withRestartAnywhere(scene, ending, rng) : scene;
}

/** The troubles that a window may have, each as often as it is wanted. Pure. */
export function troublesOf({ troubles, ending }: SceneDraws): readonly Trouble[] {
  const isPossible = (trouble: Trouble): boolean =>
    trouble === 'power-at-answer' ? ending === 'power' : ending !== null || !trouble.includes('restart');
  const all = Object.keys(scenePolicy.troubles) as readonly Trouble[];
  return (troubles ?? all)
    .filter(isPossible)
    .flatMap((trouble) => Array<Trouble>(scenePolicy.troubles[trouble]).fill(trouble));
}

function drawsFast(trouble: Trouble, draws: SceneDraws, quorums: NamedQuorums, rng: Rng): boolean {
  return (
    quorums.has('fast') && (draws.isFast ?? (trouble !== 'proposer-restarts' && rng.fraction() < scenePolicy.fast))
  );
}

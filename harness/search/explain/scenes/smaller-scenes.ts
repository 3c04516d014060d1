import type { Scene } from '#nemesis';
import { type Cut, cutScene, sceneCuts, sceneSize } from './scene-cuts.ts';

/** How often a scene failed. `plays` has only those whose outcome is known. */
export type SceneRate = Readonly<{ failed: number; plays: number }>;

/** Plays each scene up to `times` times, in one run. Null: there is no time left. */
export type PlayAll = (scenes: readonly Scene[], times: number) => Promise<readonly SceneRate[] | null>;

/** `runsMax`, `times`: the most runs, and the least plays of each candidate in one. `stepsMax`: of all plays of a run (default: any). */
export type SceneEffort = Readonly<{ runsMax: number; times: number; stepsMax?: number }>;

export type RatedScene = SceneRate & Readonly<{ scene: Scene }>;

/** A candidate is played often enough for so many failures, if it is as good as the best scene so far. */
const failuresWanted = 2;
const timesFactorMax = 3;
/** A smaller scene may fail this much less often than the best candidate of its run. */
const rateShareMin = 1 / 3;

/**
 * Ever smaller forms of a scene that have failed, the smallest first. A run costs as much as a hundred plays, so each has many candidates:
 * all single cuts, and the combinations of those that were harmless in the run before.
 */
export async function smallerScenes(
  original: Scene,
  playAll: PlayAll,
  effort: SceneEffort,
): Promise<readonly RatedScene[]> {
  const { milder, coarse, fine } = sceneCuts(original);
  const found: RatedScene[] = [];
  const passed = new Set<string>();
  const refuted = new Set<Cut>();
  let made: readonly Cut[] = [];
  let harmless: readonly Cut[] = [];
  let { times } = effort;
  for (let run = 0; run < effort.runsMax; run++) {
    // The sort of the trigger must not rest on the luck of one run, so the milder cuts come again.
    const singles = [...milder, ...[...coarse, ...(found.length > 0 ? fine : [])].filter((cut) => !refuted.has(cut))];
    const combined = harmless.flatMap((_, at) => [harmless.slice(0, at + 1), harmless.slice(at)]);
    let stepsLeft = effort.stepsMax ?? Number.POSITIVE_INFINITY;
    const candidates = candidatesOf(original, made, [[], ...singles.map((cut) => [cut]), ...combined])
      .filter(({ cuts }) => cuts.length > 0 || found.length === 0)
      .filter(({ scene }) => !passed.has(JSON.stringify(scene)))
      .filter(({ scene }) => (stepsLeft -= times * scene.steps.length) >= 0);
    const rates =
      candidates.length === 0
        ? null
        : await playAll(
            candidates.map(({ scene }) => scene),
            times,
          );
    if (rates === null) break;
    const rated = candidates.map((one, at) => ({ ...one, failed: 0, plays: 0, ...rates[at] }));
    const most = Math.max(...rated.map(({ failed }) => failed));
    const [best, ...others] = rated.filter(({ failed }) => failed > 0 && failed >= most * rateShareMin);
    if (best === undefined) {
      if (stepsLeft < 0) {
        // The larger forms had no room, and get the next run.
        for (const { scene } of candidates) passed.add(JSON.stringify(scene));
        continue;
      }
      if (run > 0) break;
      times *= timesFactorMax;
      continue;
    }
    const needed = Math.ceil((failuresWanted * best.plays) / Math.max(best.failed, 1));
    for (const {
      cuts: [cut, ...more],
      failed,
      plays,
    } of rated)
      if (cut !== undefined && more.length === 0 && failed === 0 && plays >= Math.min(needed, 2 * effort.times))
        refuted.add(cut);
    found.unshift({ scene: best.scene, failed: best.failed, plays: best.plays });
    made = [...made, ...best.cuts];
    harmless = others.flatMap(({ cuts }) => (cuts.length === 1 ? cuts : [])).filter((cut) => !made.includes(cut));
    times = Math.min(2 * effort.times, Math.max(effort.times, needed));
  }
  return found;
}

/** The different scenes that further cuts give, the smallest first. One without a turn would hold no message. */
function candidatesOf(
  original: Scene,
  made: readonly Cut[],
  further: readonly (readonly Cut[])[],
): readonly Readonly<{ cuts: readonly Cut[]; scene: Scene }>[] {
  const all = further.map((cuts) => ({ cuts, scene: cutScene(original, [...made, ...cuts]) }));
  return [...Map.groupBy(all, ({ scene }) => JSON.stringify(scene)).values()]
    .flatMap(([first]) => first ?? [])
    .filter(({ scene }) => scene.steps.some(({ kind }) => kind === 'turn'))
    .toSorted((one, other) => sceneSize(one.scene) - sceneSize(other.scene));
}

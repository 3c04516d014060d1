import { counted } from '#foundation';
import type { Violation } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import { type Explained, type FailedScene, failedScene, readResults, runRecords } from '#harness/report';
import { type Scene, sceneSorts, tellingSorts } from '#nemesis';
import { Laboratory, type LaboratoryContext } from '../../lab/laboratory.ts';
import { avoidedScenes } from '../avoidance.ts';
import type { ExplainedFailure, ExplainRequest, FailingRun } from '../explain-failure.ts';
import { storeExplained } from '../store-explained.ts';
import { cutScene, sceneSize } from './scene-cuts.ts';
import { equalNodes } from './scene-plan.ts';
import { type SceneRun, SceneRuns } from './scene-runs.ts';
import { type RatedScene, smallerScenes } from './smaller-scenes.ts';

export type ExplainSceneRequest = LaboratoryContext & Pick<ExplainRequest, 'violation' | 'isOwnPage'>;

type Confirmed = Readonly<{ scene: Scene; rounds: number; runs: readonly SceneRun[] }>;

/** A run that shows only its first failure allows one cut, so more runs with fewer plays get further. Real plays and elections take long. */
const efforts = {
  inAnswers: { runsMax: 4, times: 6 },
  firstOnly: { runsMax: 6, times: 3 },
  withLeader: { runsMax: 4, times: 2, stepsMax: 120 },
  real: { runsMax: 4, times: 3 },
} as const;
const realSearchMs = 120_000;
const freshSeeds = [1, 2, 3];
/** A run in a fresh cluster has enough plays for so many failures. */
const plays = { failures: 8, least: 12, most: 100, withLeader: 8 } as const;

/**
 * Finds the scene of a violation, reduces it, and measures how often that fails in a fresh cluster. The explanation is stored like any
 * other. If the scene does not fail again, it has the scene as played. Null: the violation belongs to no scene. @throws StoreFull
 */
export async function explainScene(run: FailingRun, request: ExplainSceneRequest): Promise<ExplainedFailure | null> {
  const { plan, open } = run;
  const { violation, runner, isOwnPage } = request;
  const found = await storedScene(run, violation);
  if (found === null) return null;
  using lab = new Laboratory(request);
  const isInAnswers =
    violation.family === 'data' &&
    found.played.key !== null &&
    (found.played.isViolated || found.operations.some(({ isBlamed }) => isBlamed));
  const groups = equalNodes(plan.nodes, (await open(plan)).system.quorums);
  const runs = new SceneRuns({
    lab,
    plan,
    open,
    groups,
    wanted: violation,
    isInAnswers,
    log: runner.log ?? runner.say,
  });
  const original = withLaterReads(found);
  const searchEnd = traitsOf(plan.environment).isVirtual ? undefined : AbortSignal.timeout(realSearchMs);
  const effort =
    efforts[
      original.leader !== undefined ? 'withLeader' : searchEnd ? 'real' : isInAnswers ? 'inAnswers' : 'firstOnly'
    ];
  const smaller = await smallerScenes(original, (scenes, times) => runs.together(scenes, times, searchEnd), effort);
  const isSearchCut = searchEnd?.aborted === true;
  // A form may have failed only because of what other forms had left behind.
  const confirmed = await firstConfirmed([...smaller.slice(0, 2), { scene: original, failed: 0, plays: 1 }], runs);
  const failing = confirmed?.runs.filter(({ shown }) => shown !== null) ?? [];
  const [result] = failing.toSorted((one, other) => waveCount(one) - waveCount(other));
  const needs = sceneSorts(confirmed?.scene ?? original);
  const isReduced = confirmed !== null && sceneSize(confirmed.scene) < sceneSize(original);
  // If no form has failed beside the milder ones, their passing says nothing.
  const isSettled = confirmed !== null && smaller.some(({ scene }) => scene === confirmed.scene);
  const explained: Explained = {
    version: 1,
    kind: violation.kind,
    needsNoFault: false,
    ...(isSettled && { needs, needsDataLoss: needs.includes('power') }),
    trigger: null,
    enough: confirmed && {
      steps: [`a message schedule of the sort "${tellingSorts(needs).join()}"`],
      orders: [],
      rounds: confirmed.rounds,
      seeds: confirmed.runs.map(({ seed }) => seed),
      failedSeeds: failing.map(({ seed }) => seed),
      passedWithoutFault: 0,
    },
    clockMargin: null,
    episodes: [],
    scene: {
      title: `Message schedule ${found.number} of the run, ${confirmed === null ? 'as it was played' : isReduced ? reduction(original, confirmed.scene) : 'played again; no smaller form was seen to fail'}.`,
      shown: result?.shown ?? found,
      script: confirmed?.scene ?? original,
    },
    freshRunsInVain: null,
    notNeeded: [],
    gap: lab.isOver
      ? 'A time limit or Ctrl-C has stopped the experiments. "shrink" finishes them.'
      : confirmed === null
        ? 'The message schedule alone did not fail in a fresh cluster, so it is not reduced. It may need state from earlier message schedules, or rare timing.'
        : isSearchCut
          ? `The search on real nodes ended after ${realSearchMs / 1000} s, so a smaller message schedule may fail too.`
          : null,
    runs: runs.count,
    directories: { failingTwin: null, passingTwin: null, result: result?.directory ?? null },
  };
  lab.settle(explained.directories.result, true);
  await storeExplained(run, { explained, difference: null, isOwnPage }, request);
  return {
    explained,
    avoided: isSettled ? avoidedScenes(needs) : null,
    seen: runs.seen,
    others: runs.others.all,
    isSettled,
  };
}

/** The scene of a violation of a stored run; null: it belongs to none. */
export async function storedScene(
  { files, plan }: Pick<FailingRun, 'files' | 'plan'>,
  violation: Violation,
): Promise<FailedScene | null> {
  if (plan.schedule.kind !== 'scenes') return null;
  return failedScene(violation, await runRecords(files, readResults(files)), plan.nodes);
}

/** If only a final read of the run has seen the violation, the scene needs such a read of its own. */
function withLaterReads({ played: { scene, isViolated }, operations }: FailedScene): Scene {
  const nodes = operations.flatMap(({ node, begins }) => (begins === scene.steps.length && !isViolated ? node : []));
  const reads = nodes.length === 0 ? [] : [{ kind: 'free', nodes: [...new Set(nodes)], request: 'read' } as const];
  return cutScene({ ...scene, steps: [...scene.steps, ...reads] }, []);
}

/** The first of these scenes that fails alone in its first run, with the further runs that give its rate. */
async function firstConfirmed(candidates: readonly RatedScene[], player: SceneRuns): Promise<Confirmed | null> {
  for (const { scene, ...rate } of candidates) {
    const rounds = Math.min(
      scene.leader === undefined ? plays.most : plays.withLeader,
      Math.max(plays.least, Math.ceil((plays.failures * rate.plays) / rate.failed)),
    );
    const runs: SceneRun[] = [];
    for (const seed of freshSeeds) {
      const run = await player.alone(scene, rounds, seed);
      if (run === null || (runs[0] ?? run).shown === null) break;
      runs.push(run);
    }
    if (runs.length > 0) return { scene, rounds, runs };
  }
  return null;
}

function reduction({ steps: before }: Scene, { steps: after }: Scene): string {
  return after.length === before.length
    ? 'with simpler steps'
    : `reduced from ${before.length} to ${counted(after.length, 'step')}`;
}

/** The play with the fewest retries is the easiest to read. */
function waveCount({ shown }: SceneRun): number {
  return shown?.played.steps.flatMap(({ waves = [] }) => waves).length ?? 0;
}

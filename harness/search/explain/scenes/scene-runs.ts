import { counted, seededRng } from '#foundation';
import type { Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { type FailedScene, failedScene, runRecords, timedScenes } from '#harness/report';
import type { Scene } from '#nemesis';
import type { Laboratory, OpenTest } from '../../lab/laboratory.ts';
import { isSameViolation, mayFollow } from '../../lab/related-violations.ts';
import { SideFailures } from '../../lab/side-failures.ts';
import { recastScenes, scenePlan } from './scene-plan.ts';
import type { SceneRate } from './smaller-scenes.ts';

/** `isInAnswers`: whether clients see the violation. Each play then tells its own outcome. Otherwise a run shows only the first that fails. */
type SceneRunsParts = Readonly<{
  lab: Laboratory;
  plan: RunPlan;
  open: OpenTest;
  groups: readonly (readonly string[])[];
  wanted: Violation;
  isInAnswers: boolean;
  log: (line: string) => void;
}>;

/** `shown` null: the run did not fail in the wanted way. `outcomes`: whether each play failed, as far as that is known. */
export type SceneRun = Readonly<{
  seed: number;
  directory: string | null;
  shown: FailedScene | null;
  outcomes: readonly boolean[];
}>;

/** Plays listed scenes in fresh clusters, and looks for one violation. */
export class SceneRuns {
  count = 0;
  /** The violations of each run that had the wanted one. */
  readonly seen: (readonly Violation[])[] = [];
  readonly others: SideFailures = new SideFailures();
  readonly #parts: SceneRunsParts;

  constructor(parts: SceneRunsParts) {
    this.#parts = parts;
  }

  /** As `PlayAll`. The plays of a scene follow each other, as they do when it is alone. */
  async together(
    scenes: readonly Scene[],
    times: number,
    unwanted?: AbortSignal,
  ): Promise<readonly SceneRate[] | null> {
    const { lab, plan, groups, log } = this.#parts;
    const seed = plan.seed + this.count;
    const listed = scenes.flatMap((scene) => recastScenes(scene, times, groups, seededRng(seed)));
    const run = await this.#run(scenePlan({ ...plan, seed }, listed, true), unwanted);
    if (run === null) return null;
    lab.settle(run.directory, false);
    const rates = scenes.map((_, place) => {
      const own = run.outcomes.slice(place * times, (place + 1) * times);
      return { failed: own.filter(Boolean).length, plays: own.length };
    });
    log(
      `${counted(scenes.length, 'form')} of the message schedule, ${times} times each: ${rates.filter(({ failed }) => failed > 0).length} failed`,
    );
    return rates;
  }

  /** Plays one scene until it fails, as its test file does under this seed. Null: the run was interrupted. */
  async alone(scene: Scene, times: number, seed: number): Promise<SceneRun | null> {
    const { plan, groups, log } = this.#parts;
    const run = await this.#run(scenePlan({ ...plan, seed }, recastScenes(scene, times, groups, seededRng(seed))));
    if (run !== null)
      log(
        `${counted(scene.steps.length, 'step')} in a fresh cluster: ${run.shown === null ? 'did not fail' : `failed in play ${run.shown.number}`}`,
      );
    return run;
  }

  async #run(plan: RunPlan, unwanted?: AbortSignal): Promise<SceneRun | null> {
    const { lab, open, wanted, isInAnswers } = this.#parts;
    const trial = await lab.run(plan, open, { unwanted });
    if (trial === null) return null;
    this.count += 1;
    const { attempt, judged } = trial;
    const { violations = [], directory } = attempt;
    if (judged === null) return { seed: plan.seed, directory, shown: null, outcomes: [] };
    // Wrong data has many faces, and several checks see it.
    const same = [
      ...violations.filter((one) => isSameViolation(wanted, one)),
      ...violations.filter((one) => isInAnswers && mayFollow(one, wanted)),
    ];
    if (same.length > 0) this.seen.push(violations);
    if (this.others.addOthers(attempt, same, 'It played another form of the message schedule. It may be another bug.'))
      lab.settle(directory, true);
    const records = await runRecords(judged.files, judged.judgement);
    const [shown = null] = same.flatMap((one) => failedScene(one, records, plan.nodes) ?? []);
    // A play must show wrong answers by itself, because few keys get a final read.
    const isOfAnswers = isInAnswers && shown?.operations.some(({ isBlamed }) => isBlamed) === true;
    const outcomes = timedScenes(records.ops)
      .slice(0, isInAnswers ? undefined : shown?.number)
      .map(({ played }, place) => (isInAnswers && played.isViolated) || (!isOfAnswers && place + 1 === shown?.number));
    return { seed: plan.seed, directory, shown, outcomes };
  }
}

/** A hunt of five minutes on model builds, in which `newOrOld` decides. Runs cost about what those of a real Raft library do. */
import { seededRng } from '#foundation';
import type { Standing } from '#harness/judge';
import type { Rng } from '#interfaces';
import type { BuildName, Inquiry, Outcome, Series } from '../inquiry.ts';
import { isRequest, newOrOld } from '../new-or-old.ts';
import {
  type ChangeSort,
  episodeCount,
  type ModelFailure,
  type ModelPlan,
  type ModelRun,
  modelBuilds,
  modelRun,
} from './model-builds.ts';

/** `excused`: the hunt is green, although a run has failed by the new bug. `green`: it is, and none has. */
export type ModelEnd = 'new' | 'undecided' | 'excused' | 'green';

type ModelSeries = Series & Record<BuildName, Outcome[]> & Readonly<{ planOf: (count: number) => ModelPlan }>;
type Decision = (isSpare: boolean) => Standing['is'];

const seconds = { hunt: 300, reserve: 300 / 8, ofOldBugs: 300 / 4, start: 1.5, episode: 0.3, explanation: 40 };
const episodesOfRun = 24;
const kindsOfFault = 4;

export function modelHunt(sort: ChangeSort, seed: number): ModelEnd {
  return new ModelHunt(sort, seededRng(seed).fork(sort)).end();
}

class ModelHunt {
  readonly #builds: ReturnType<typeof modelBuilds>;
  readonly #rng: Rng;
  readonly #onBaseline = new Set<string>();
  /** By symptom and last fault. */
  readonly #excused = new Set<string>();
  readonly #avoided = new Set<number | undefined>();
  #spent = 0;
  #spentOnOld = 0;

  constructor(sort: ChangeSort, rng: Rng) {
    this.#builds = modelBuilds(sort, rng);
    this.#rng = rng;
  }

  end(): ModelEnd {
    const open: Decision[] = [];
    let hasMetNew = false;
    while (this.#spent < seconds.hunt - seconds.reserve) {
      const drawn = Array.from({ length: episodesOfRun }, () => this.#rng.int(0, episodeCount - 1));
      const plan = { episodes: drawn.filter((one) => !this.#avoided.has(one)), seed: this.#seed() };
      const run = this.#run('now', plan);
      if (run.failure === null) continue;
      hasMetNew ||= run.failure.bug.isNew;
      const before = this.#spent;
      let decide = this.#inquiry(plan, { ...run, failure: run.failure }, false);
      let standing = decide(false);
      if (standing === 'baseline') this.#excused.add(withFault(run.failure));
      if (standing === 'baseline' && this.#spentOnOld + seconds.explanation < seconds.ofOldBugs) {
        decide = this.#ofTrigger(run.failure) ?? decide;
        standing = decide(false);
        if (standing === 'baseline') this.#avoided.add(run.failure.bug.trigger.at(-1));
      }
      if (standing === 'new') return 'new';
      if (standing === 'undecided') open.push(decide);
      else this.#spentOnOld += this.#spent - before;
    }
    const standings = open.map((decide) => decide(true));
    if (standings.includes('new')) return 'new';
    if (standings.includes('undecided')) return 'undecided';
    return hasMetNew ? 'excused' : 'green';
  }

  /** Explains an old failure. Null: its steps have not failed in a fresh cluster. */
  #ofTrigger({ bug }: ModelFailure): Decision | null {
    this.#spent += seconds.explanation;
    const plan = { episodes: repeated(bug.trigger), seed: this.#seed() };
    const { failure, partedAt } = modelRun(this.#builds.now, plan);
    return failure && this.#inquiry(plan, { failure, partedAt }, true);
  }

  #inquiry(plan: ModelPlan, run: ModelRun & Readonly<{ failure: ModelFailure }>, isOfOldFailure: boolean): Decision {
    const { bug, symptom, step } = run.failure;
    const hasPlace = symptom.startsWith('crash');
    const old = this.#run('baseline', plan).failure;
    const isSameRun = run.partedAt === null;
    const twin =
      old?.symptom === symptom ? { onset: onsetAt(old.step), isSameRun, hasSameOperations: isSameRun } : null;
    const explained = this.#fresh(repeated(bug.trigger), { sort: 'explained', mayExcuse: true });
    const series = isOfOldFailure ? [explained] : this.#firstSeries(plan, step);
    const outcomeOf = ({ failure, partedAt }: ModelRun): Outcome => {
      if (failure === null) return { is: 'passes', trace: String(partedAt) };
      const isKin = failure.symptom === symptom || (!hasPlace && !failure.symptom.startsWith('crash'));
      if (!isKin) return { is: 'void', why: failure.symptom };
      return { is: 'fails', onset: onsetAt(failure.step), isExact: failure.symptom === symptom };
    };
    // Half of the new crashes come at once. Other luck seldom does its harm before anything else shows it.
    const partsAtCrash = hasPlace && run.partedAt === step && this.#rng.fraction() < (bug.isNew ? 1 / 2 : 1 / 50);
    const afterFault = withFault(run.failure);
    const isAgain = !isOfOldFailure && this.#excused.has(afterFault);
    let canExplain = !isOfOldFailure;
    return (isSpare) => {
      for (;;) {
        const known = {
          files: 'own',
          hasPlace,
          onset: onsetAt(step),
          twin,
          partsAtCrash,
          isOfOldFailure,
          series,
        } as const;
        const ofBaseline = {
          isOnBaseline: this.#onBaseline.has(symptom),
          isOnBaselineAfterFault: this.#onBaseline.has(afterFault),
          isOnCalmBaseline: false,
        };
        const answer = newOrOld({ ...known, ...ofBaseline, canExplain, time: this.#time(isSpare, isAgain) });
        if (!isRequest(answer)) return answer.is;
        if (answer.is === 'run') {
          const one = series[answer.series];
          one?.[answer.build].push(outcomeOf(this.#run(answer.build, one.planOf(one[answer.build].length))));
          continue;
        }
        canExplain = false;
        this.#spent += seconds.explanation;
        if (this.#rng.fraction() < 3 / 4) series.push(explained);
      }
    };
  }

  /** Like `pairPlans`. Wrong data may show one episode after its cause. */
  #firstSeries(plan: ModelPlan, failedAt: number): ModelSeries[] {
    const episodes = plan.episodes.slice(0, failedAt + 1 + Number(this.#rng.fraction() < 1 / 4));
    return [
      ...[1, 2, 4].map((last) => this.#fresh(repeated(episodes.slice(-last)), { mayExcuse: last === 1 })),
      this.#fresh(episodes, {}),
    ];
  }

  #fresh(episodes: readonly number[], traits: Partial<Pick<Series, 'sort' | 'mayExcuse'>>): ModelSeries {
    const seed = this.#seed();
    const cost = seconds.start + episodes.length * seconds.episode;
    const planOf = (count: number): ModelPlan => ({ episodes, seed: seed + count });
    return { sort: 'fresh', mayExcuse: false, cost, now: [], baseline: [], planOf, ...traits };
  }

  #run(build: BuildName, plan: ModelPlan): ModelRun {
    const run = modelRun(this.#builds[build], plan);
    this.#spent += seconds.start + (run.failure?.step ?? plan.episodes.length) * seconds.episode;
    if (build === 'baseline' && run.failure !== null)
      this.#onBaseline.add(run.failure.symptom).add(withFault(run.failure));
    return run;
  }

  #time(isSpare: boolean, isAgain: boolean): Inquiry['time'] {
    if (this.#spent >= seconds.hunt) return 'over';
    if (isSpare) return 'spare';
    return isAgain || this.#spentOnOld >= seconds.ofOldBugs ? 'short' : 'usual';
  }

  #seed(): number {
    return this.#rng.int(0, 2 ** 30);
  }
}

/** Several episodes end with the same kind of fault. */
function withFault({ symptom, bug }: ModelFailure): string {
  return `${symptom} after ${(bug.trigger.at(-1) ?? 0) % kindsOfFault}`;
}

function repeated(round: readonly number[]): readonly number[] {
  return Array.from({ length: Math.min(8, Math.ceil(12 / round.length)) }, () => round).flat();
}

function onsetAt(step: number): Inquiry['onset'] {
  return { step, operations: 0 };
}

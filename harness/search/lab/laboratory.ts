/** Every command that makes many runs makes them here. Hunting, explaining, shrinking and retesting differ only in the plans that they choose. */

import { join } from 'node:path';
import { errorLine, OperatingError, StoreFull, UsageError, WorkerLost } from '#foundation';
import { DialledOutside, removeAllLeftOvers } from '#harness/cluster';
import { fingerprintOf, systemOfPlan, verdictOfShortRun } from '#harness/judge';
import { type PlannedTest, type RunPlan, traitsOf } from '#harness/plan';
import { readResults, removeRun } from '#harness/report';
import type { ReportedRun, TestRunner } from '#harness/run';
import { type RunEvent, type RunFiles, triesFolder } from '#harness/stored';
import type { ClusterGovernor, ClusterPlace } from './cluster-governor.ts';
import type { Attempt } from './search.ts';

/** `deadline` aborts the current runs, and no other starts after it (default: there is none). */
export type LaboratoryContext = Readonly<{ runner: TestRunner; store: string; deadline?: AbortSignal }>;

/** Gives a plan its nodes and clients. `lane` is as in `ClusterPlace`; 0 or absent: no other cluster has the usual definition. @throws UsageError */
export type OpenTest = (plan: RunPlan, lane?: number) => PlannedTest | Promise<PlannedTest>;

export type TrialOptions = Readonly<{
  /** It aborts this run, because its result is no longer needed. */
  unwanted?: AbortSignal | undefined;
  /** Whether a refusal of the plan is thrown. Otherwise the run counts as `unknown` (default: false). */
  mustStart?: boolean;
  /** False: the caller writes the report again if it keeps the run (default: true). */
  hasPages?: boolean;
}>;

type PerformOptions = Readonly<{ abandon?: AbortSignal; timeUp?: AbortSignal; hasPages?: boolean; isAlone?: boolean }>;

/**
 * One run. The verdict of `attempt` is that of a short run. `judged` is null if `error` has ended the run before its verdict.
 * `isCrowded`: other clusters may be the reason if it has no verdict.
 */
export type Trial = Readonly<{ attempt: Attempt; judged: ReportedRun | null; error?: unknown; isCrowded?: boolean }>;

/**
 * Runs plans, and owns their directories: when it is disposed, it removes all that were not kept. The runs go to a folder of their own, so
 * `latest` of the store stays the user's run.
 */
export class Laboratory implements Disposable {
  readonly #context: Required<LaboratoryContext>;
  readonly #owned = new Set<string>();
  readonly #clusters: ClusterGovernor | null;
  /** The end of the last call of `runInTurn`. */
  #turn: Promise<unknown> | null = null;

  /** `clusters` admits its runs on real nodes (default: the caller makes one at a time). */
  constructor(
    { runner, store, deadline = new AbortController().signal }: LaboratoryContext,
    clusters: ClusterGovernor | null = null,
  ) {
    this.#clusters = clusters;
    this.#context = { runner, store, deadline };
  }

  get isOver(): boolean {
    return this.#context.runner.stop.aborted || this.#context.deadline.aborted;
  }

  /** Whether it is over only because of its deadline. */
  get isTimeUp(): boolean {
    return this.#context.deadline.aborted && !this.#context.runner.stop.aborted;
  }

  /** Runs a plan to its end. Null: the run was interrupted, and says nothing. @throws StoreFull */
  async run(plan: RunPlan, open: OpenTest, options: TrialOptions = {}): Promise<Trial | null> {
    const { runner, deadline } = this.#context;
    const { unwanted = deadline, mustStart = false, hasPages = true } = options;
    const isOver = (): boolean => this.isOver || unwanted.aborted;
    if (isOver()) return null;
    // After Ctrl-C, real nodes still have to be healed.
    const stops = traitsOf(plan.environment).isVirtual ? [runner.stop] : [];
    // Its caller compares it with other runs, so the load of neighbours must not decide it.
    const trial = await this.perform(plan, open, {
      abandon: AbortSignal.any([deadline, unwanted, ...stops]),
      hasPages,
      isAlone: true,
    });
    if (isOver()) return null;
    const { judged, error, attempt } = trial;
    if (judged !== null) return trial;
    if (error instanceof StoreFull || !(error instanceof OperatingError) || (mustStart && error instanceof UsageError))
      throw error;
    return { ...trial, attempt: { ...attempt, directory: null } };
  }

  /** Like `run`, but it begins when the earlier calls have ended. The first one removes what killed runs have left. */
  runInTurn(plan: RunPlan, open: OpenTest, options?: TrialOptions): Promise<Trial | null> {
    const { store, runner } = this.#context;
    const before = this.#turn ?? removeAllLeftOvers({ store, environment: plan.environment, say: runner.say });
    const trial = before.then(() => this.run(plan, open, options));
    this.#turn = trial.catch(() => undefined);
    return trial;
  }

  /** Like `run`, for a caller that decides itself what an error or a run that was cut short means. `isAlone`: no cluster runs beside it. */
  async perform(plan: RunPlan, open: OpenTest, { isAlone = false, ...options }: PerformOptions = {}): Promise<Trial> {
    const { runner, store } = this.#context;
    let startMs = performance.now();
    let place: ClusterPlace | undefined;
    let directory: string | null = null;
    const observe = (event: RunEvent): void => {
      if (event.kind === 'phase') place?.enterPhase(event.phase);
      if (event.kind !== 'opened') return;
      ({ directory } = event);
      this.#owned.add(directory);
    };
    try {
      if (this.#clusters !== null && !traitsOf(plan.environment).isVirtual) {
        const ends = [runner.stop, options.abandon ?? [], options.timeUp ?? []].flat();
        place = await this.#clusters.enter({ isAlone }, AbortSignal.any(ends));
        startMs = performance.now();
      }
      const ofPlace = place && { onRunner: place.reportTo };
      const judged = await runner.run(await (place === undefined ? open(plan) : open(plan, place.lane)), {
        ...options,
        ...ofPlace,
        store: join(store, triesFolder),
        observe,
      });
      const isCrowded = place?.crowd.hasSuffered === true;
      return { attempt: attemptOf(judged, performance.now() - startMs), judged, ...(isCrowded && { isCrowded }) };
    } catch (error) {
      // After a second interrupt, `clean` may need the directory to find real nodes.
      if (runner.stop.aborted && !traitsOf(plan.environment).isVirtual) this.settle(directory, true);
      if (error instanceof DialledOutside) throw error;
      const failed = { verdict: 'unknown', sentence: errorLine(error), fingerprint: null, directory } as const;
      const isSpoiled = error instanceof OperatingError && error.spoiledBy !== undefined;
      const reasonId = error instanceof WorkerLost ? 'killed' : isSpoiled ? 'spoiledRun' : 'error';
      // The neighbours may have taken the last of something, such as addresses or loop devices.
      const isCrowded = place?.crowd.hadNeighbours === true && !(error instanceof StoreFull);
      const attempt: Attempt = { ...failed, reasonId, tookMs: performance.now() - startMs };
      return { attempt, judged: null, error, ...(isCrowded && { isCrowded }) };
    } finally {
      place?.[Symbol.dispose]();
    }
  }

  /** Keeps or removes a run now. */
  settle(directory: string | null, isKept: boolean): void {
    if (directory !== null && this.#owned.delete(directory) && !isKept) removeRun(directory, this.#context.runner.say);
  }

  [Symbol.dispose](): void {
    for (const directory of this.#owned) this.settle(directory, false);
  }
}

/** A run that an earlier command has made. @throws OperatingError if it has no results */
export function storedAttempt(files: RunFiles): Attempt {
  const judgement = readResults(files);
  return attemptOf({ judgement, cause: { ...judgement, violations: judgement.symptoms ?? [] }, files }, 0);
}

type Cause = Pick<ReportedRun['cause'], 'sentence' | 'exitWords' | 'reasonId' | 'violations'>;

function attemptOf(
  {
    judgement,
    cause: { sentence, exitWords, reasonId, violations },
    files,
  }: Pick<ReportedRun, 'judgement' | 'files'> & { cause: Cause },
  tookMs: number,
): Attempt {
  const [first] = violations;
  const verdict = verdictOfShortRun(judgement.findings);
  return {
    verdict,
    sentence,
    exitWords,
    ...(verdict === 'unknown' && { reasonId }),
    fingerprint: first === undefined ? null : fingerprintOf(first, systemOfPlan(judgement.plan)),
    kind: first?.kind ?? '',
    violations,
    directory: files.directory,
    tookMs,
  };
}

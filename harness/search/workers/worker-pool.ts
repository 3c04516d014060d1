import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { counted, errorLine, inTurns, OperatingError, UsageError } from '#foundation';
import { type ClusterAccess, LeasedJob, type ListedPod, openWorkerPlace, podState } from '#harness/cluster';
import type { TestRunner } from '#harness/run';
import type { WorkerCounts } from '../hunt/report/hunt-report.ts';
import { MirroredMachine, type Trial } from './mirrored-machine.ts';
import { WorkerFiles } from './worker-files.ts';
import { mirrorFolder, WorkerPod, type WorkerSupply } from './worker-pod.ts';

/** `trials`: one for each definition that the workers simulate. `sent`: the files and folders that their commands name. */
export type PoolRequest = Readonly<{
  place: ClusterAccess;
  count: number;
  trials: readonly Trial[];
  sent: readonly string[];
  runner: TestRunner;
  store: string;
}>;

export type Work = Readonly<{
  /** Called for each pod as soon as it is ready, also for one that replaces a lost pod. @throws like `WorkerPod.run` */
  perform(worker: WorkerPod): Promise<void>;
  /** Whether a further worker would get work. */
  hasMore(): boolean;
  /** Whether the workers should have ended their commands. */
  hasEnded(): boolean;
  /** Ends all workers at once. */
  over: AbortSignal;
  /** For the line of progress. */
  progress(): string;
}>;

/** `refusal`: the command of a worker has refused to work, which has ended all. */
type PoolEnd = Readonly<{ workers: WorkerCounts; refusal: UsageError | null }>;

/** How often the Job replaces the pod of one worker. */
const replacements = 3;
const copiesAtOnce = 4;
/** A cluster may have to add a host, and pull the image. */
const startTimeoutMs = 600_000;
/** After the work is over, a worker has this long to end its command. */
const endTimeoutMs = 90_000;

/** Lets the pods of one Job work, until all have ended and no work is left. @throws UsageError, OperatingError before any work is done */
export async function runWorkers(request: PoolRequest, work: Work): Promise<PoolEnd> {
  try {
    return await runJob(request, work);
  } catch (error) {
    if (!request.runner.stop.aborted) throw error;
    return { workers: { wanted: request.count, started: 0, lost: [], obstacle: null }, refusal: null };
  }
}

async function runJob({ place, count, trials, sent, runner, store }: PoolRequest, work: Work): Promise<PoolEnd> {
  const { say, stop } = runner;
  const { images, createJob } = await openWorkerPlace(place, {
    store: resolve(store),
    mirrorFolder: trials.length === 0 ? null : mirrorFolder,
    say,
    signal: stop,
  });
  const planners = [...new Set(trials.flatMap((trial) => trial.planners))];
  await using machine =
    trials.length === 0 ? null : new MirroredMachine(await WorkerFiles.open(), { runner, store, planners });
  await machine?.prepare(trials, sent);
  const job = await createJob(count, replacements);
  try {
    say(`starting ${counted(count, 'worker')} as the Job ${job.name}`);
    const supply = { machine, sent, store, sending: inTurns(copiesAtOnce) };
    return await new WorkerPool({ job, images, count, supply, work, say }).run();
  } finally {
    // The findings are worth more than this error.
    await job[Symbol.asyncDispose]().catch((error: unknown) => say(errorLine(error)));
  }
}

type Parts = Readonly<{
  job: LeasedJob;
  images: Readonly<{ missing(reason: string): Error }>;
  count: number;
  supply: WorkerSupply;
  work: Work;
  say(line: string): void;
}>;

class WorkerPool {
  readonly #parts: Parts;
  readonly #met = new Set<string>();
  readonly #active = new Set<WorkerPod>();
  readonly #lost: string[] = [];
  #started = 0;
  #obstacle: string | null = null;
  #refusal: UsageError | null = null;
  #isOver = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async run(): Promise<PoolEnd> {
    const { count, work, say } = this.#parts;
    const startMs = performance.now();
    let busyAtMs = startMs;
    let wantedAtMs = startMs;
    let lookAtMs = startMs;
    let sayAtMs = startMs + 10_000;
    try {
      while (!work.over.aborted && this.#refusal === null) {
        const nowMs = performance.now();
        if (this.#active.size > 0) busyAtMs = nowMs;
        if (!work.hasEnded()) wantedAtMs = nowMs;
        const canCome = this.#lost.length < count * (replacements + 1) && nowMs - busyAtMs < startTimeoutMs;
        if (this.#active.size === 0 && !(work.hasMore() && canCome)) break;
        if (nowMs - wantedAtMs > endTimeoutMs) break;
        if (nowMs >= lookAtMs && work.hasMore()) {
          await this.#look();
          lookAtMs = performance.now() + (this.#active.size < count ? 1000 : 5000) + 20 * count;
        }
        if (nowMs >= sayAtMs) {
          const waiting = this.#obstacle === null ? '' : `; ${this.#obstacle}`;
          const seconds = Math.round((nowMs - startMs) / 1000);
          say(`after ${seconds} s: ${this.#active.size} of ${counted(count, 'worker')}, ${work.progress()}${waiting}`);
          sayAtMs = nowMs + (seconds < 120 ? 10_000 : 60_000);
        }
        await sleep(100);
      }
    } finally {
      this.#isOver = true;
      for (const worker of this.#active) worker[Symbol.dispose]();
    }
    const workers = { wanted: count, started: this.#started, lost: this.#lost, obstacle: this.#obstacle };
    return { workers, refusal: this.#refusal };
  }

  /** Starts the pods that have begun to run. */
  async #look(): Promise<void> {
    const { job, images, count } = this.#parts;
    // The next look may succeed, and the workers do not depend on it.
    const pods = await job.pods().catch(() => null);
    if (pods === null) return;
    const waiting: string[] = [];
    for (const pod of pods.filter(({ metadata }) => !this.#met.has(metadata.name))) {
      const state = podState(pod);
      if (state.kind === 'lacks-image' && this.#started === 0) throw images.missing(state.reason);
      if (state.kind === 'running' || state.kind === 'failed') this.#met.add(pod.metadata.name);
      if (state.kind === 'running') this.#start(pod);
      else if (state.kind === 'failed') this.#lose(pod, `pod ${pod.metadata.name} did not start: ${state.reason}`);
      else waiting.push(state.reason);
    }
    // A quota keeps the Job from creating a pod.
    const absent = count - this.#met.size - waiting.length;
    const reason = (waiting[0] ?? 'the Job has not created them').replace(/\. .*|\.$/s, '');
    const number = waiting.length + Math.max(0, absent);
    this.#obstacle = number === 0 ? null : `${counted(number, 'pod')} had not started: ${reason}.`;
  }

  #start(pod: ListedPod): void {
    const { job, supply, work } = this.#parts;
    const worker = new WorkerPod(job, pod.metadata.name, supply);
    const working = async (): Promise<void> => {
      try {
        await worker.prepare();
        await work.perform(worker);
      } catch (error) {
        if (this.#isOver) return;
        if (error instanceof UsageError) this.#refusal ??= error;
        else
          this.#lose(pod, error instanceof OperatingError ? error.message : `pod ${worker.name}: ${errorLine(error)}`);
      } finally {
        worker[Symbol.dispose]();
        this.#active.delete(worker);
      }
    };
    this.#started += 1;
    this.#active.add(worker);
    void working();
  }

  /** Deletes the pod, so that the Job replaces it. */
  #lose({ metadata, spec }: ListedPod, sentence: string): void {
    const { job, say } = this.#parts;
    const line = `${sentence.replace(/\.$/, '')} (host ${spec.nodeName ?? 'unknown'}).`;
    this.#lost.push(line);
    say(line);
    job.kubectl.run(['delete', 'pod', metadata.name, '--wait=false', '--ignore-not-found']).catch(() => null);
  }
}

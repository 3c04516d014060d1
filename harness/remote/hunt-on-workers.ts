import { counted, errorLine, jsonOrNull, visibleText, waitUntil } from '#foundation';
import type { FixedOptions } from '../hunt/draws/combinations.ts';
import { HuntLearning, type WorkerUpdate } from '../hunt/hunt-learning.ts';
import { type HuntContext, openHunt, type WholeHunt } from '../hunt/hunt-system.ts';
import { HuntRecord } from '../hunt/report/hunt-record.ts';
import type { HuntedSystem } from '../hunt/report/hunt-report.ts';
import { HuntWatch, type WatchedHunt } from '../hunt/report/page/hunt-watch.ts';
import type { HuntedPlan } from '../hunt/runs/hunt-runs.ts';
import { HuntRuns } from '../hunt/runs/hunt-runs.ts';
import { MergedRuns, seedsOfPart } from '../hunt/runs/merged-runs.ts';
import { Laboratory } from '../lab/laboratory.ts';
import type { TestedSystem } from '../plan/tested-system.ts';
import { pointLatest } from '../run/run-store.ts';
import { askOwner } from '../subcommand/ask-owner.ts';
import { isNew } from '../triage/suspect.ts';
import { inTurns } from './in-turns.ts';
import type { ClusterAccess } from './kubectl.ts';
import { huntTrials } from './mirrored-machine.ts';
import { HuntPlans } from './own-plans.ts';
import { sentFiles } from './sent-files.ts';
import type { WorkerPod } from './worker-pod.ts';
import { runWorkers } from './worker-pool.ts';

/** `args`: the command line of the hunt. `abandon`: the second interrupt. */
export type WorkersContext = HuntContext &
  Readonly<{ cluster: ClusterAccess; args: readonly string[]; abandon: AbortSignal }>;

type RunMessage = Readonly<{ kind: 'hunted'; run: HuntedPlan; fresh: readonly string[]; update: WorkerUpdate }>;

/** The whole hunt, as a worker sees it. */
export const ownersHunt: WholeHunt = {
  mayRun: async (signal) => (await askOwner({ about: 'turn' }, signal)) === true,
  tell: (run, fresh, update) => void process.send?.({ kind: 'hunted', run, fresh, update } satisfies RunMessage),
  memory: async (signal) => jsonOrNull(String(await askOwner({ about: 'memory' }, signal))),
};

/** Like `huntSystem`, with a pod for each simulation at a time. Each run is counted here when it ends. @throws UsageError, OperatingError */
export async function huntOnWorkers(
  system: TestedSystem,
  fixed: FixedOptions,
  context: WorkersContext,
): Promise<WatchedHunt> {
  const { runner, store, firstSeed, runsMax, timeLimitMs, continues = false, known = [], args } = context;
  const say = (line: string): void => runner.say(visibleText(line));
  const startMs = performance.now();
  const leftMs = (): number => (timeLimitMs ?? Number.POSITIVE_INFINITY) - (performance.now() - startMs);
  const trials = huntTrials(system, fixed);
  const opened = await openHunt(system, fixed, context);
  const record = new HuntRecord(system.name, opened, { continues: continues || known.length > 0 });
  using learning = new HuntLearning(system.name, context.memory, say);
  const merged = new MergedRuns(firstSeed, runsMax);
  const found = new AbortController();
  const over = AbortSignal.any([found.signal, context.abandon]);
  const hasEnded = (): boolean => over.aborted || runner.stop.aborted || leftMs() <= 0 || merged.hasAllRuns;
  const hasNewFinding = (): boolean => record.findings.all.some(({ violation }) => isNew(violation));
  const alone = inTurns(1);
  const reportNow = (doubts: readonly string[] = []): HuntedSystem => {
    const durationMs = Math.round(performance.now() - startMs);
    const ending = { store, firstSeed, runsMax, known, doubts, durationMs, isInterrupted: runner.stop.aborted };
    return { ...record.report(merged.hunted, ending), ...learning.report() };
  };
  using watch = new HuntWatch({ ...context, title: opened.title, reportNow });

  /** The seed of a finding is enough to make its files here. */
  const repeatHere = async (run: HuntedPlan): Promise<string | null> => {
    const plan = new HuntPlans(system, fixed).of(run.one);
    if (plan === null) return null;
    const place = { runner, store, deadline: context.abandon };
    using lab = new Laboratory(place);
    const runs = new HuntRuns(system, lab, place);
    const again = await runs.once(plan, context.abandon);
    if (again?.verdict !== 'invalid') return null;
    lab.settle(again.directory, true);
    return again.directory;
  };
  const fetched = async (worker: WorkerPod, run: HuntedPlan): Promise<HuntedPlan> => {
    const kept = record.keptDirectories(run);
    const moved = (pathOf: (directory: string) => string | null): HuntedPlan => {
      const here = (directory: string | null): string | null =>
        directory !== null && kept.includes(directory) ? pathOf(directory) : null;
      const aside = run.aside?.map((one) => ({ ...one, directory: here(one.directory) }));
      return { ...run, directory: here(run.directory), ...(aside !== undefined && { aside }) };
    };
    try {
      if (kept.length > 0) await worker.fetch(kept);
      return moved((directory) => worker.pathOf(directory));
    } catch (error) {
      say(errorLine(error));
      const directory = run.verdict === 'invalid' ? await repeatHere(run).catch(() => null) : null;
      return { ...moved(() => null), directory };
    }
  };
  const take = async (worker: WorkerPod, part: number, message: RunMessage): Promise<void> => {
    if (over.aborted) return;
    const run = merged.add(part, await fetched(worker, message.run), message.fresh);
    const isFinding = record.isNewFailure(run);
    if (isFinding || (run.verdict === 'unknown' && record.keptDirectories(run).length > 0))
      say(`run ${run.number}, in pod ${worker.name}: ${run.verdict}: ${run.sentence}`);
    if (isFinding && continues && run.directory !== null) say(`  ${run.directory}`);
    record.add(run);
    learning.take(message.update);
    watch.add({ ...learning.reach, run: merged.count, signs: merged.hunted.reached.size, isFinding });
    if (isFinding && run.directory !== null) pointLatest(store, run.directory);
    if (!continues && hasNewFinding()) found.abort();
  };
  const perform = async (worker: WorkerPod): Promise<void> => {
    if (hasEnded()) return;
    const part = merged.join();
    let [taking, isGone]: [Promise<unknown>, boolean] = [Promise.resolve(), false];
    const own = ['--on', 'local', '--workers', '1', '--continue', '--seed', `${part}`, '--seeds', `${seedsOfPart}`];
    const limit = timeLimitMs === null ? [] : ['--time-limit', `${Math.ceil(leftMs())}ms`];
    try {
      await worker.run({
        args: [...args, ...own, ...limit],
        interrupt: runner.stop,
        onMessage: (message) => {
          if ((message as RunMessage).kind !== 'hunted') return;
          taking = alone(() => take(worker, part, message as RunMessage));
          taking.catch(() => worker[Symbol.dispose]()); // it is awaited later
        },
        memory: () => learning.memory.save(),
        mayRun: async () => {
          await taking;
          const isDecided = (): boolean => isGone || hasEnded() || merged.begin(part);
          await waitUntil(isDecided, { timeoutMs: Number.POSITIVE_INFINITY, everyMs: 200 });
          return !hasEnded();
        },
      });
    } catch (error) {
      worker[Symbol.dispose](); // a copy from a silent host would wait for long
      throw error;
    } finally {
      isGone = true;
      await taking.finally(() => merged.leave(part));
    }
  };
  const progress = (): string => {
    const { valid, unknown, invalid } = merged.hunted.counts;
    return `${counted(merged.count, 'run')}: ${valid} valid, ${unknown} unknown, ${invalid} invalid`;
  };

  const { workers, refusal } = await runWorkers(
    { place: context.cluster, count: context.workers, trials, sent: sentFiles(args, store), runner, store },
    { perform, hasMore: () => !hasEnded(), hasEnded, over, progress },
  );
  await alone(async () => {});
  if (refusal !== null && !hasNewFinding()) throw refusal;
  if (refusal !== null) say(errorLine(refusal));
  const hasNoRun = merged.count === 0 && (workers.started === 0 || workers.lost.length > 0);
  const isWhole = runner.stop.aborted || (!hasNoRun && hasEnded());
  const doubt = hasNoRun ? 'no worker finished a run' : 'the hunt lost all its workers before its end';
  const report = { ...reportNow(isWhole ? [] : [doubt]), workers };
  return watch.finish((await context.complete?.(report)) ?? report);
}

import { existsSync, realpathSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { commandOn, counted, makeFolder, type ReasonId, timeStamp, UsageError } from '#foundation';
import type { Told } from '#harness/judge';
import { holdsText, type RunPlan, traitsOf } from '#harness/plan';
import { type ClockMargin, type Explained, hasResults, readResults, rewriteReport } from '#harness/report';
import { type RunFiles, readPlan, readSimulationRecord, runFiles, storeJson } from '#harness/stored';
import { explainStored } from '../explain/explain-stored.ts';
import { marginOnRealNodes } from '../explain/margin/margin-on-real-nodes.ts';
import { storedScene } from '../explain/scenes/explain-scene.ts';
import { anomalyName } from '../lab/anomaly-name.ts';
import { shortLine } from '../lab/answer-parts.ts';
import { faultText, withoutRaces, withoutWindow } from '../lab/edit-plan.ts';
import type { ExactFinding } from '../lab/exact-parts.ts';
import { writeFoundPlan } from '../lab/found-plan.ts';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import { planSearch, type SearchContext } from '../lab/plan-search.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import { type RepeatableRun, storedFailure, storedViolations } from '../lab/repeatable-run.ts';
import { operationCount } from '../lab/run-cost.ts';
import { writeExplained } from '../lab/short-plan.ts';
import { type SideFailure, SideFailures } from '../lab/side-failures.ts';
import type { Tally } from '../lab/tally.ts';
import { Trials } from '../lab/trials.ts';
import { addMessages, type MessageFiles } from '../replay/replay-messages.ts';
import { shrinkCase } from './shrink-case.ts';
import { shrinkSimulation } from './shrink-simulation.ts';
import { shrunkScene } from './shrunk-scene.ts';

/** The content of `shrink.json` in the directory of a shrunk run, and the output of `--json`. */
export type ShrunkPlan = Readonly<{
  version: 1;
  /** The directory of the run that was shrunk. */
  from: string;
  /** The first sentence of its report. */
  fromSentence: string;
  fromExitWords?: Told['exitWords'];
  /** The names of the anomaly before and after; null: it has none. Absent: it has not changed. */
  anomalies?: readonly [before: string | null, after: string | null];
  /** The sizes of both plans, in words. */
  before: string;
  after: string;
  /** Whether every change was tried. */
  isComplete: boolean;
  runs: number;
  /** How the runs of the smallest plan ended. */
  tally: Tally;
  /** A failing run of the smallest plan; null: that plan was not shown to fail again. */
  shrunk: Readonly<Told & { directory: string; command: string; faults: readonly KeptFault[] }> | null;
  /** Why there was none, which is `unknown`. */
  reasonId?: ReasonId;
  /** What the experiments before the shrinking have shown. Absent: the nodes were real. */
  explanation?: Explained;
  /** Only on real nodes, if the smallest plan changes clocks. Otherwise the explanation has it. */
  clockMargin?: ClockMargin;
  /** The first run of each other kind of failure that a smaller plan had. Absent: none. */
  otherFailures?: readonly SideFailure[];
  /** Only in the output, for a simulated run. */
  messages?: MessageFiles;
  /** Only in the output, if another run was shrunk in place of the stored one. */
  exact?: ExactFinding;
}>;

/** `window`: counted from 1; 0: the holds of `--races`. `without`: how the runs without it ended. `isNeeded`: none of them failed so, and one was valid. */
export type KeptFault = Readonly<{ window: number; text: string; isNeeded: boolean; without: Tally }>;

/** Gets a new explanation of steps, before the shrinking takes the rest of the time. */
type OnExplained = (
  explained: Explained,
  trying: LaboratoryContext & Readonly<{ others: SideFailures }>,
) => Promise<void>;

/** The number of runs without a fault that show that it is needed. */
const controlsMax = 3;

/** Shrinks the plan of a failing run. Meanwhile `STORE/shrunk/TIME-SEED` points to the smallest failing run so far. @throws UsageError */
export async function shrinkPlan(
  run: RepeatableRun,
  place: Omit<SearchContext, 'deadline'> &
    Readonly<{ timeLimitMs: number; workers: number; others?: readonly SideFailure[]; onExplained?: OnExplained }>,
): Promise<ShrunkPlan> {
  const { runner, store, timeLimitMs, workers } = place;
  const stored = await storedFailure(run.files);
  if (stored === null) throw new UsageError(`nothing to shrink: ${run.files.directory} did not fail.`);
  const startMs = performance.now();
  const elapsedMs = (): number => performance.now() - startMs;
  const { log = runner.say } = runner;
  const timed = (line: string): string => shortLine(`${String(Math.round(elapsedMs() / 1000)).padStart(4)} s  ${line}`);
  const say = (line: string): void => runner.say(timed(line));
  runner.show?.({ timeLimitMs });
  const deadline = AbortSignal.timeout(Math.ceil(timeLimitMs));
  using lab = new Laboratory({ ...place, deadline });
  const search = planSearch(run, lab, place);
  const aside = new SideFailures();
  for (const other of place.others ?? []) aside.add(other);
  const timedRunner = { ...runner, say, log: (line: string) => log(timed(line)) };
  const scene = await storedScene(run, stored);
  const asked =
    run.isSupervised || scene !== null
      ? await explainStored(run, { runner: timedRunner, store, workers, deadline }, aside)
      : null;
  if (asked?.isNew === true && scene === null)
    await place.onExplained?.(asked.explained, { runner: timedRunner, store, deadline, others: aside });
  const explanation = asked?.explained ?? null;
  const start = startOf(run, explanation);
  const wanted = (await storedFailure(start)) ?? stored;
  const trials = new Trials(search, wanted, (line) => log(timed(line)));
  const link = join(store, 'shrunk', `${timeStamp(new Date())}-${run.plan.seed}`);
  const command = commandOn('replay', link);
  if (scene !== null && explanation !== null) {
    pointTo(explanation.directories.result, link);
    const ofScene = shrunkScene(scene, explanation, { from: run.files.directory, command });
    return { ...ofScene, ...(aside.all.length > 0 && { otherFailures: aside.all }) };
  }
  const sizeOf = (plan: RunPlan): string => {
    const directory = trials.failureOf(plan)?.directory ?? start.directory;
    return sizeText(plan, runFiles(directory), run.isSupervised);
  };
  const keep = (plan: RunPlan): void => {
    const isFirst = !existsSync(link);
    pointTo(trials.failureOf(plan)?.directory ?? null, link);
    if (isFirst) runner.say(`smallest run so far: ${link}`);
    say(`shrunk to ${sizeOf(plan)}`);
  };

  const before = sizeText(run.plan, run.files, run.isSupervised);
  say(`shrinking ${before}`);
  const first: RunPlan = { ...(start.directory === run.files.directory ? run.plan : readPlan(start)), isEdited: true };
  // The program may have changed since a stored explanation, so the result of that has to fail again.
  if (asked?.isNew === true && start.directory !== run.files.directory) {
    const { verdict, sentence, exitWords } = readResults(start);
    trials.adopt(first, {
      verdict,
      sentence,
      exitWords,
      fingerprint: null,
      violations: [wanted],
      directory: start.directory,
      tookMs: 0,
    });
    keep(first);
  }
  const leftMs = (): number => timeLimitMs - elapsedMs();
  const { one, tally, isComplete } = run.isSupervised
    ? await shrinkSimulation({ ...run, files: start, plan: first }, { trials, workers, keep })
    : await shrinkCase(first, { search, trials, leftMs, keep, isExact: traitsOf(first.environment).isVirtual });
  const { directory = null, sentence = '', exitWords } = (tally.same > 0 ? trials.failureOf(one) : null) ?? {};
  const original = readResults(run.files);
  const was = anomalyName(original);
  const is = directory === null ? was : anomalyName(readResults(runFiles(directory)));
  pointTo(directory, link);
  const faults =
    directory === null ? [] : await keptFaults(one, runFiles(directory), trials, Math.min(controlsMax, search.tries));
  const clockMargin =
    directory === null || traitsOf(one.environment).isVirtual
      ? null
      : await marginOnRealNodes(
          { ...run, files: runFiles(directory), plan: one },
          { runner: timedRunner, store, deadline },
        );
  const expected = [wanted, ...(await storedViolations(run.files))];
  const why = 'Shrinking did not follow it, because it is another violation. It may be another bug.';
  for (const attempt of trials.all) aside.addOthers(attempt, expected, why);
  const result: ShrunkPlan = {
    version: 1,
    from: run.files.directory,
    fromSentence: original.sentence,
    fromExitWords: original.exitWords,
    ...(was !== is && isSameViolation(stored, wanted) && { anomalies: [was, is] }),
    before,
    after: sizeOf(one),
    isComplete,
    runs: trials.count,
    tally,
    shrunk: directory === null ? null : { directory, sentence, exitWords, command, faults },
    ...(directory === null && { reasonId: 'notReproduced' as const }),
    ...(explanation !== null && { explanation }),
    ...(clockMargin !== null && { clockMargin }),
    ...(aside.all.length > 0 && { otherFailures: aside.all }),
  };
  // Any simulation can be run again, so only the runs that the result names are kept.
  for (const kept of [directory, ...aside.all.map((failure) => failure.directory)]) lab.settle(kept, true);
  if (directory === null) return result;
  const files = runFiles(directory);
  storeJson(files.shrink, result);
  if (run.isSupervised) writeFoundPlan(files, run);
  // Its trigger is a step of the original, but what is enough holds here too.
  if (explanation !== null && directory !== run.files.directory) writeExplained(files, explanation);
  // The page and the summary say which faults are needed.
  const { profile } = await run.open(one);
  await rewriteReport({ files, profile });
  if (!run.isSupervised || runner.stop.aborted) return result;
  const messages = await addMessages({ ...run, files, plan: one }, place);
  if (messages !== null || runner.stop.aborted) return { ...result, ...(messages && { messages }) };
  // Its second run has differed, so the plan may have failed by chance.
  const again = await trials.repeat(one, 'the smallest plan', ({ tries }) => tries > 0, tally.tries);
  if (again.same > 0) return result;
  for (const path of [link, files.shrink]) rmSync(path);
  return { ...result, tally: again, shrunk: null, reasonId: 'notReproduced' };
}

/** The short run repeats its steps, so it may have more faults than the run itself. A time limit would then leave a larger result. */
function startOf({ files, plan }: RepeatableRun, explanation: Explained | null): RunFiles {
  const { result, failingTwin } = explanation?.directories ?? {};
  const isNoLarger = (other: RunFiles): boolean => {
    if (!hasResults(other)) return false;
    const own = readPlan(other);
    // Its steps may be the faults that the run has added.
    const added = own.reliance?.isMuted === true ? readResults(files).facts.addedFaults.length : 0;
    return faultTexts(own, other).size <= faultTexts(plan, files).size + added;
  };
  return [result, failingTwin].flatMap((directory) => (directory ? runFiles(directory) : [])).find(isNoLarger) ?? files;
}

async function keptFaults(
  plan: RunPlan,
  failed: RunFiles,
  trials: Trials<RunPlan>,
  controls: number,
): Promise<readonly KeptFault[]> {
  const faults: KeptFault[] = [];
  const parts = [
    ...(plan.races === undefined ? [] : [{ window: 0, text: holdsText(plan.races), rest: withoutRaces(plan) }]),
    ...Array.from(faultTexts(plan, failed), ([place, text]) => ({
      window: place + 1,
      text,
      rest: withoutWindow(plan, place),
    })),
  ];
  for (const { window, text, rest } of parts) {
    const isEnough = ({ tries, same }: Tally): boolean => same > 0 || tries >= controls;
    const without = await trials.repeat(rest, `is it needed? Without ${text}`, isEnough);
    faults.push({ window, text, isNeeded: without.same === 0 && without.valid > 0, without });
  }
  return faults;
}

/** By the place in the schedule. A dense plan has more faults than its run, and does not name their true nodes. */
function faultTexts({ schedule }: RunPlan, files: RunFiles): ReadonlyMap<number, string> {
  if (schedule.kind !== 'dense')
    return new Map(
      schedule.steps.flatMap(({ plan, isMuted }, place) => (isMuted === true ? [] : [[place, faultText(plan)]])),
    );
  const { windows } = readResults(files).facts;
  return new Map(windows.map(({ number, text, targets }) => [number - 1, `${text} (${targets})`]));
}

/** The link is relative, so that the store can be moved. Null removes it. */
function pointTo(directory: string | null, link: string): void {
  if (directory === null) return rmSync(link, { force: true });
  makeFolder(dirname(link));
  symlinkSync(relative(realpathSync(dirname(link)), realpathSync(directory)), `${link}.${process.pid}`);
  renameSync(`${link}.${process.pid}`, link);
}

/** `isExact`: each run of the plan has the operations of `files`. */
function sizeText(plan: RunPlan, files: RunFiles, isExact: boolean): string {
  const faults = faultTexts(plan, files).size;
  const { schedule, timeLimitMs, concurrency, pipeline = 1, workload, nodes } = plan;
  const holds = readSimulationRecord(files)?.holds?.count ?? 0;
  const keys = workload === 'register' || workload === 'append' ? [counted(plan[workload].keysInUse, 'key')] : [];
  return [
    ...(schedule.kind === 'dense'
      ? [counted(faults, 'fault')]
      : [counted(faults, 'fault window'), `${timeLimitMs / 1000} s`]),
    ...(holds > 0 ? [counted(holds, 'thread delay')] : []),
    ...(plan.operations === undefined ? [counted(concurrency / pipeline, 'client'), ...keys] : []),
    ...(isExact ? [counted(operationCount(files), 'operation')] : []),
    counted(nodes.length, 'node'),
  ].join(', ');
}

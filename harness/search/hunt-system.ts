import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorLine, OperatingError, UsageError, visibleText } from '#foundation';
import { triesFolder } from '../environments/left-overs/index.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { TestedSystem } from '../plan/tested-system.ts';
import { writeIndex } from '../report/store-index.ts';
import type { RunEvent } from '../run/run-event.ts';
import { prepareTests } from '../runner/plan-tests.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import { type Combination, Combinations, type FixedOptions, likelyCombinations } from './combinations.ts';
import { type HuntedRun, huntCases } from './hunt-cases.ts';
import { type HuntedSystem, huntedSystem } from './hunt-report.ts';
import { fingerprintOf } from './plan-search.ts';
import { reachedSituations } from './reached-situations.ts';
import type { HuntAttempt } from './search.ts';
import { counted } from './tally.ts';

/** Null: no limit. The time limit aborts the current run. */
export type HuntPlace = Readonly<{
  runner: TestRunner;
  store: string;
  firstSeed: number;
  runsMax: number | null;
  timeLimitMs: number | null;
}>;

/** The first runs that ended `unknown` are kept, so that the user can see why. */
const unknownKeptMax = 3;
/** After this many runs without a report, the system cannot run here. */
const brokenMax = 3;

/** Runs combinations of workloads, settings and faults on a system until one fails. Valid runs are removed. @throws UsageError */
export async function huntSystem(system: TestedSystem, fixed: FixedOptions, place: HuntPlace): Promise<HuntedSystem> {
  const { runner, store, firstSeed, runsMax, timeLimitMs } = place;
  const say = (line: string): void => runner.say(visibleText(line));
  const startMs = performance.now();
  const deadline =
    timeLimitMs === null
      ? new AbortController().signal
      : AbortSignal.timeout(Math.ceil(Math.min(timeLimitMs, 2 ** 31 - 1)));
  const environment = await environmentOf(system, fixed, place);
  const combinations = new Combinations(system, { ...fixed, environment }, timeLimitMs);
  const first = combinations.draw(firstSeed);
  const kinds = combinations.faults(first).flatMap(({ whole, variants }) => whole ?? variants);
  say(`hunting ${system.name} on ${environment} from seed ${firstSeed}`);
  say(`workloads: ${combinations.workloads.join(', ')}; faults: ${fixed.nemesis ?? (kinds.join(', ') || 'none')}`);
  if (combinations.settings.length > 0) say(`settings: ${combinations.settings.flat().join(', ')}`);

  const run = planRunner(system, place, deadline);
  const unknown: HuntedRun<Combination>[] = [];
  const hunted = await huntCases<Combination>(
    {
      draw: (seed) => combinations.draw(seed),
      vary: (one, seed) => combinations.vary(one, seed),
      run: (one) => run(combinations.plan(one)),
    },
    {
      firstSeed,
      ...(runsMax !== null && { runsMax }),
      onStart: ({ number, one, parent }) => {
        if (runner.stop.aborted || deadline.aborted) return;
        const like = parent === null ? '' : `, like run ${parent}`;
        say(
          `run ${number}${like}, after ${Math.round((performance.now() - startMs) / 1000)} s: ${combinations.text(one)}`,
        );
      },
      onEnd: (ended) => {
        const { verdict, sentence, news, directory } = ended;
        say(`  ${verdict}${verdict === 'valid' ? '' : `: ${sentence}`} (${counted(news, 'new situation')})`);
        const isKept = verdict === 'invalid' || (verdict === 'unknown' && unknown.length < unknownKeptMax);
        if (!isKept) removeRun(directory, say);
        else if (verdict === 'unknown') unknown.push(ended);
      },
    },
  );
  const durationMs = Math.round(performance.now() - startMs);
  return huntedSystem(hunted, { unknown, store, firstSeed, durationMs, isInterrupted: runner.stop.aborted });
}

/** Chooses the environment as `run` does, and removes what killed runs have left. @throws UsageError */
async function environmentOf(system: TestedSystem, fixed: FixedOptions, { store, runner }: HuntPlace): Promise<string> {
  const likely = likelyCombinations(system, fixed);
  const { environment, workload, nemesis, nemesisIntervalMs, timeLimitMs } = likely.plan({
    ...likely.draw(0),
    faults: [],
  });
  const timing = { nemesisInterval: `${nemesisIntervalMs}ms`, timeLimit: `${timeLimitMs}ms` };
  const [test] = await prepareTests(system, { ...fixed, workload, nemesis, ...timing }, { store, say: runner.say });
  return test?.plan.environment ?? environment;
}

/** Runs one plan after the other. A machine may refuse a kind of fault, so an error is `unknown`, unless no run works at all. */
function planRunner(
  system: TestedSystem,
  { runner, store }: HuntPlace,
  deadline: AbortSignal,
): (plan: RunPlan) => Promise<HuntAttempt | null> {
  const isOver = (): boolean => runner.stop.aborted || deadline.aborted;
  let hasRun = false;
  let broken = 0;
  return async (plan) => {
    if (isOver()) return null;
    const startMs = performance.now();
    let directory: string | null = null;
    const observe = (event: RunEvent): void => {
      if (event.kind === 'opened') directory = event.directory;
    };
    let ended: Omit<HuntAttempt, 'tookMs' | 'directory'> | null = null;
    try {
      const options = { store: join(store, triesFolder), abandon: deadline, observe };
      const { judgement, results, files } = await runner.run(system.open(plan), options);
      hasRun = true;
      const { verdict, sentence } = results;
      const reached = await reachedSituations(files, plan.nodes);
      if (verdict === 'invalid' || !isOver())
        ended = { verdict, sentence, fingerprint: fingerprintOf(judgement), reached };
    } catch (error) {
      broken += 1;
      const isExpected = error instanceof UsageError || error instanceof OperatingError;
      if (!isOver() && (!isExpected || (!hasRun && broken >= brokenMax))) throw error;
      if (!isOver()) ended = { verdict: 'unknown', sentence: errorLine(error), fingerprint: null, reached: [] };
    }
    if (ended !== null) return { ...ended, directory, tookMs: performance.now() - startMs };
    // After a second interrupt, `clean` may need the directory to find the nodes.
    if (deadline.aborted || existsSync(join(directory ?? '', 'results.json'))) removeRun(directory, runner.say);
    return null;
  };
}

/** Also removes it from the index of its store. */
function removeRun(directory: string | null, say: (line: string) => void): void {
  if (directory === null) return;
  const store = dirname(dirname(directory));
  try {
    rmSync(directory, { recursive: true, force: true });
    if (!existsSync(join(store, 'latest'))) rmSync(join(store, 'latest'), { force: true });
    if (existsSync(join(store, 'index.jsonl'))) writeIndex(store);
  } catch (error) {
    say(`cannot remove ${directory}: ${errorLine(error)}`);
  }
}

import {
  findRun,
  fitsScenarios,
  playOnCluster,
  type RunSource,
  type ScenarioOptions,
  type ShrinkProgress,
  shrinkRun,
  shrunkReport,
  shrunkSvg,
  shrunkText,
  sizeText,
  triesText,
} from '#cluster-node/simulator';
import { type PaxosRunPlan } from '#cluster-node/system';
import {
  durationMs,
  exitStatus,
  oneOf,
  type ReasonId,
  refuseWithoutFolder,
  UsageError,
  wholeNumber,
} from '#foundation';
import { environmentNames, traitsOf } from '#harness/plan';
import { type RepeatableRun } from '#harness/search';
import { storeText } from '#harness/stored';
import { sayFirst } from '../built-in-notice.ts';
import { printResult, say } from '../print.ts';
import { commandProgress, logOnly } from '../progress/show-progress.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { planDefaults, shrinkPlanCommand, storedPlan } from './stored-plan.ts';

/** The options of `shrink` as given by commander. */
export type ShrinkOptions = ScenarioOptions &
  Readonly<{
    system?: string;
    out?: string;
    timeLimit?: string;
    keep?: string;
    environment?: string;
    tries?: string;
    workers?: string;
    svg?: string;
    store: string;
    json?: boolean;
  }>;

export const shrinkDefaults = { timeLimit: '120', keep: 'harm' } as const;

/** Exit status 1: the run was reduced; 0: it does not fail; 2: its failure did not come back. */
export async function shrinkCommand(what: string, options: ShrinkOptions): Promise<number> {
  const asked = findRun(what, options);
  const run = await storedPlan(asked, options.system);
  const real = run !== null && !traitsOf(run.plan.environment).isVirtual ? run : null;
  const keepsRealNodes = real !== null && options.tries !== undefined && options.environment === undefined;
  if (run !== null && (keepsRealNodes || !isShrunkToScenario(run))) return shrinkPlanCommand(run, options);
  sayFirst();
  const { out, keep, svg, environment, timeLimit = planDefaults.timeLimit } = options;
  const endMs = performance.now() + durationMs('--time-limit', timeLimit, { bare: 'seconds' });
  const ending = await shrinkScenario(asked, options);
  if (ending === 'shrunk') return exitStatus.invalid;
  const leftMs = Math.floor(endMs - performance.now());
  const needsScenario = (out ?? keep ?? svg ?? environment) !== undefined;
  if (real === null || needsScenario || ending === 'stopped' || leftMs < 1)
    return answerWithoutScenario(asked, options);
  say('shrinking the stored run on real nodes: no similar scenario fails in the simulator');
  return shrinkPlanCommand(real, { ...options, timeLimit: `${leftMs}ms` });
}

/** Whether `shrink` looks for the failure of a stored run among the scenarios of the built-in node. */
export function isShrunkToScenario({ defined, files, plan }: RepeatableRun): boolean {
  return defined === undefined && fitsScenarios(files, plan as PaxosRunPlan);
}

function answerWithoutScenario(asked: RunSource, options: ShrinkOptions): number {
  const sentence =
    asked.kind === 'scenario'
      ? 'nothing to shrink: the run does not fail'
      : 'nothing to shrink: no similar scenario fails in the simulator; a higher --time-limit tries more';
  const reasonId: ReasonId | undefined = asked.kind === 'scenario' ? undefined : 'notReproduced';
  printResult(options, { version: 1, shrunk: null, sentence, reasonId }, () => `${sentence}\n`);
  return asked.kind === 'scenario' ? exitStatus.valid : exitStatus.unknown;
}

/** Prints the small scenario, if there is one. */
async function shrinkScenario(asked: RunSource, options: ShrinkOptions): Promise<'shrunk' | 'none' | 'stopped'> {
  const { out, svg, store, environment, keep = shrinkDefaults.keep, timeLimit = shrinkDefaults.timeLimit } = options;
  if (options.workers !== undefined)
    throw new UsageError('--workers works only for a simulated run of a defined system.');
  refuseWithoutFolder('--out', out);
  refuseWithoutFolder('--svg', svg);
  const tries = wholeNumber('--tries', options.tries ?? planDefaults.tries, 1, 1_000);
  if (environment !== undefined) oneOf('--environment', environment, environmentNames);
  const keepsHarm = oneOf('--keep', keep, ['harm', 'rule'] as const) === 'harm';
  const timeLimitMs = durationMs('--time-limit', timeLimit, { bare: 'seconds' });
  using runner = terminalRunner(store, { stopping: 'stopping: the smallest scenario so far is the result' });
  const request = { keepsHarm, isForNodes: environment !== undefined, timeLimitMs, out, store };
  const found = await shrinkRun(asked, { ...request, stop: runner.stop, say, observe: showSteps() });
  if (found === null) return runner.stop.aborted ? 'stopped' : 'none';
  if (svg !== undefined) storeText(svg, shrunkSvg(found));
  if (environment === undefined) {
    printResult(options, shrunkReport(found), () => shrunkText(found, svg));
    return 'shrunk';
  }
  // Prints the scenario before playing it, because playing takes time and may be refused.
  if (options.json !== true) process.stdout.write(shrunkText(found, svg));
  const played = await playOnCluster(found.shrunk.scenario, { environment, tries, runner });
  printResult(options, { ...shrunkReport(found), played }, () => triesText(played, environment, found.shrunk));
  return 'shrunk';
}

function showSteps(): (progress: ShrinkProgress) => void {
  let last = '';
  return ({ runs, step, best }) => {
    commandProgress().show({ results: [`${runs} runs, ${step}: ${sizeText(best)}`] });
    if (sizeText(best) !== last) logOnly(`${step}: ${sizeText(best)}`);
    last = sizeText(best);
  };
}

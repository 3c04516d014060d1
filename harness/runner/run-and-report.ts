import { resolve } from 'node:path';
import type { Environment } from '#ports';
import type { Judgement } from '../judge/judge-run.ts';
import type { PlannedTest } from '../plan/tested-system.ts';
import { addToIndex } from '../report/store-index.ts';
import { type RunResults, writeReport } from '../report/write-report.ts';
import type { RunObserver } from '../run/run-event.ts';
import { type RunFiles, runFiles } from '../run/run-store.ts';
import { environmentNamed, faultsOfPlan } from './environment-named.ts';
import { executeRun } from './execute-run.ts';
import { sourceCommit } from './source-commit.ts';

export type ReportedRun = Readonly<{ judgement: Judgement; files: RunFiles; results: RunResults; summary: string }>;

export type RunOptions = Readonly<{
  store: string;
  /** Ends the workload early; the run is still healed, collected and judged. */
  stop: AbortSignal;
  /** Aborts the run immediately; nothing is left running. */
  abandon: AbortSignal;
  /** Replaces the one that the plan names. */
  environment?: Environment;
  observe?: RunObserver;
}>;

/**
 * Executes a plan and writes its report.
 * @throws UsageError when this machine cannot run it; OperatingError when the harness itself failed
 */
export async function runAndReport(test: PlannedTest, options: RunOptions): Promise<ReportedRun> {
  const { plan, profile } = test;
  const { store, stop, abandon, observe } = options;
  const environment = options.environment ?? (await environmentNamed(plan.environment, faultsOfPlan(plan), profile));
  let directory = store;
  const judgement = await executeRun({
    ...test,
    environment,
    storeDirectory: store,
    startedAt: timeStamp(new Date()),
    stop,
    abandon,
    observe: (event) => {
      if (event.kind === 'opened') directory = event.directory;
      observe?.(event);
    },
  });
  const files = runFiles(directory);
  const report = await writeReport({ files, profile }, judgement, await sourceCommit());
  addToIndex(resolve(store), report.results);
  return { judgement, files, ...report };
}

/** Local time without punctuation, used in directory names: `20261122T014915`. */
export function timeStamp(now: Date): string {
  const two = (value: number): string => String(value).padStart(2, '0');
  const date = `${now.getFullYear()}${two(now.getMonth() + 1)}${two(now.getDate())}`;
  return `${date}T${two(now.getHours())}${two(now.getMinutes())}${two(now.getSeconds())}`;
}

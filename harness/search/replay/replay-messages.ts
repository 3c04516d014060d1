import { accessSync, constants, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '#foundation';
import { type PlannedTest, simulatedWith } from '#harness/plan';
import { partialResults, removeRun, rewriteReport } from '#harness/report';
import { type RunFiles, runFiles, storeCopy, triesFolder } from '#harness/stored';
import type { SearchContext } from '../lab/plan-search.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { runDifference } from '../lab/run-difference.ts';
import { type ReplayedSimulation, replaySimulation } from './replay-simulation.ts';

/** The files that show the messages of a run. */
export type MessageFiles = Readonly<{ page: string; text: string; packets: string }>;

/** No report is made from a capture with this name. */
export const rawName = 'capture.new';

export function rawCapture({ directory }: RunFiles): string {
  return join(directory, rawName);
}

/** The capture of an experiment, which an earlier explanation may have given to its report. */
export function captureIn(files: RunFiles): string {
  return existsSync(rawCapture(files)) ? rawCapture(files) : files.messages.capture;
}

/**
 * Replays a simulated run, and adds its messages to it. If the new run is another one, or the stored one is read-only, the new one gets them.
 * @throws like `replaySimulation`
 */
export async function replayMessages(
  run: RepeatableRun,
  place: SearchContext,
  aroundMs?: number,
): Promise<ReplayedSimulation & Readonly<{ messages?: MessageFiles }>> {
  const replayed = await replaySimulation({ ...run, open: async (plan) => capturing(await run.open(plan)) }, place);
  const directory = replayed.runs.at(-1)?.directory ?? null;
  if (directory === null) return replayed;
  const isWritable = orElse(() => accessSync(run.files.directory, constants.W_OK) === undefined, false);
  const hasReport = partialResults(run.files).verdict !== undefined;
  const target = replayed.isSame && isWritable && hasReport ? run.files : runFiles(directory);
  return { ...replayed, messages: await addCapture(directory, { ...run, files: target }, aroundMs) };
}

/** Adds the messages to a run by simulating it again. Null: that was interrupted, or gave another run. */
export function addMessages(run: RepeatableRun, place: Omit<SearchContext, 'tries'>): Promise<MessageFiles | null> {
  return withCapture(run, place, async (_capture, again) =>
    runDifference(run.files, again, run.plan.nodes) === null ? addCapture(again.directory, run) : null,
  );
}

/** Simulates a run again, and removes the new one after `use`. Null: it was interrupted. */
export async function withCapture<Result>(
  { plan, open }: RepeatableRun,
  { runner, store }: Omit<SearchContext, 'tries'>,
  use: (capture: string, again: RunFiles) => Promise<Result>,
): Promise<Result | null> {
  runner.say(`simulating seed ${plan.seed} again, for its messages`);
  const { files } = await runner.run(capturing(await open(plan)), { store: join(store, triesFolder) });
  try {
    return runner.stop.aborted ? null : await use(rawCapture(files), files);
  } finally {
    removeRun(files.directory, runner.say);
  }
}

export function messageLines({ page, text, packets }: MessageFiles): readonly string[] {
  return [`Messages: ${page}#messages`, `As text: ${text}`, `For Wireshark: ${packets}`];
}

function capturing(test: PlannedTest): PlannedTest {
  return simulatedWith(test, { capture: rawName });
}

async function addCapture(
  from: string,
  { files, plan, open }: RepeatableRun,
  aroundMs?: number,
): Promise<MessageFiles> {
  storeCopy(join(from, rawName), files.messages.capture);
  rmSync(join(from, rawName));
  await rewriteReport({ files, profile: (await open(plan)).profile }, aroundMs);
  return { page: files.report.html, text: files.messages.text, packets: files.messages.packets };
}

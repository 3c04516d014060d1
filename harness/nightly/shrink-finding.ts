import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandOn, commandWords, fileTextOrNull, isObject, jsonOrNull, orElse } from '#foundation';
import { provenFacts, runOfViolation } from '#harness/search';
import { runFiles } from '#harness/stored';
import { isRare, secondsWithin } from './bug-time.ts';
import type { Shrinking } from './bug-work.ts';
import { learnedFacts } from './learned-facts.ts';
import { signOf, symptomOf } from './ledger/same-bug.ts';
import type { NightRecord, ShrunkRun } from './night.ts';
import { type CommandRequest, resultOfCommand } from './subcommand/run-command.ts';

/** The longest turns. A plan is shrunk with whole runs. */
const timeMaxMs = { scenario: 70_000, plan: 1_200_000 } as const;
const shrunkName = 'shrunk.json';
/** For a second try at a file that seldom fails. No violation of a run gets this name. */
const surerName = 'test-0.yaml';

/** `shrinksPlan`: whether `shrink` runs smaller plans for the failure in a directory, instead of fast scenarios. */
export type ShrinkContext = Shrinking &
  Pick<CommandRequest, 'onProgress'> &
  Readonly<{
    store: string;
    signal: AbortSignal;
    shrinksPlan: (directory: string) => Promise<boolean>;
  }>;

/**
 * Explains and reduces a failure, or goes on with that. The result and a better test file go to the directory of its run. Returns whether a
 * further turn would add nothing.
 */
export async function shrinkFinding(
  finding: ShrunkRun,
  { store, timeLimitMs, others, signal, shrinksPlan, onProgress }: ShrinkContext,
): Promise<boolean> {
  const { directory, command } = finding;
  // A pod has written the plan of such a run, so this machine does not run it unasked.
  if (directory === null || commandWords(command).some((word) => /^--namespace(?:=|$)/.test(word))) return true;
  const run = orElse(() => runOfViolation(runFiles(join(store, directory)), finding.sentence).directory, null);
  const isPlan = run === null ? null : await shrinksPlan(run).catch(() => null);
  if (run === null || isPlan === null) return true;
  const limitMs = Math.min(timeLimitMs, timeMaxMs[isPlan ? 'plan' : 'scenario']);
  let leftMs = limitMs;
  const within = async (words: readonly string[], ms: number): Promise<void> => {
    if (secondsWithin(ms) < 1 || signal.aborted) return;
    const args = [...words, '--time-limit', String(secondsWithin(ms)), '--store', store];
    leftMs -= (
      await resultOfCommand(args, { timeLimitMs: Math.floor(ms), others, signal, ...(onProgress && { onProgress }) })
    ).tookMs;
  };
  const symptom = symptomOf(signOf(finding).fingerprint);
  const { isExamined = false } = provenFacts(runFiles(run), { symptom, sentence: finding.sentence });
  const measure = async (): Promise<void> => {
    const { failed = 1, runs = 1 } = learnedFacts(finding, store).test ?? {};
    const surer = join(run, surerName);
    // Without steps, only the runs of the file itself can tell how often it fails.
    if (failed === 0) await within(['export', run, '--test', runFiles(run).test], leftMs);
    else if (isRare({ failed, runs }) && !existsSync(surer)) await within(['export', run, '--test', surer], leftMs);
  };
  const shrink = (): Promise<void> => within(['shrink', run, '--out', join(run, shrunkName)], leftMs);
  // The search for the commit waits for a file that fails, and not for the smallest plan.
  for (const work of isExamined ? [measure, shrink] : [shrink, measure]) await work();
  // Each part of a search has only a share of the time, so one that has used more than half may have been cut short.
  return !signal.aborted && secondsWithin(limitMs) >= 1 && leftMs > limitMs / 2;
}

/** The command that repeats the small scenario or plan of a record; null: its run was not shrunk. */
export function shrunkCommand({ directory }: NightRecord, store: string): string | null {
  const path = join(store, directory ?? '', shrunkName);
  if (directory === null || !existsSync(path)) return null;
  // The file is a scenario, or the result of shrinking a plan.
  const { shrunk } = objectIn(path);
  return isObject(shrunk) ? String(shrunk['command']) : commandOn('replay', path);
}

function objectIn(path: string): Readonly<Record<string, unknown>> {
  const value = jsonOrNull(fileTextOrNull(path) ?? '');
  return isObject(value) ? value : {};
}

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandOn, commandWords, fileTextOrNull, isObject, jsonOrNull } from '#foundation';
import { runFiles } from '#harness/stored';
import type { NightRecord } from './night.ts';
import { resultOfCommand } from './subcommand/run-command.ts';

const scenarioSeconds = 60;
/** A plan is shrunk with whole runs. It gets this long, but at most a quarter of the time that is left. */
const planSeconds = 1200;
/** `shrink` needs this long to read the run and to write its result. */
const aroundSeconds = 10;
const shrunkName = 'shrunk.json';

/** `shrinksPlan`: whether `shrink` runs smaller plans for the failure in a directory, instead of fast scenarios. */
export type ShrinkContext = Readonly<{
  store: string;
  leftMs: number;
  signal: AbortSignal;
  shrinksPlan: (directory: string) => Promise<boolean>;
}>;

/** Reduces a failure in the time that is left, and writes the result and a test file to the directory of its run. `shrink` first makes one from real nodes exact. */
export async function shrinkFinding(
  { directory, command, systems = [] }: NightRecord,
  { store, leftMs, signal, shrinksPlan }: ShrinkContext,
): Promise<void> {
  // A pod has written the plan of such a run, so this machine does not run it unasked.
  if (directory === null || commandWords(command).some((word) => /^--namespace(?:=|$)/.test(word))) return;
  const run = join(store, directory);
  const secondsMax = (await shrinksPlan(run)) ? Math.min(planSeconds, leftMs / 4000) : scenarioSeconds;
  const seconds = Math.floor(Math.min(secondsMax, leftMs / 1000 - aroundSeconds));
  if (seconds < 1) return;
  const within = async (words: readonly string[], limit: number): Promise<unknown> =>
    resultOfCommand([...words, '--time-limit', String(limit), '--store', store], {
      timeLimitMs: (limit + aroundSeconds) * 1000,
      signal,
    });
  const files = runFiles(run);
  // The search for a failure from real nodes writes its test file, and so does a hunt.
  const lacksTest = systems.length > 0 && existsSync(files.trace) && !existsSync(files.test);
  const ofTest = lacksTest ? Math.floor(seconds / 2) : 0;
  await within(['shrink', run, '--out', join(run, shrunkName)], seconds - ofTest);
  if (ofTest > 0 && !signal.aborted) await within(['export', run, '--test', files.test], ofTest);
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

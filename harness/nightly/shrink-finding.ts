import { join } from 'node:path';
import { commandOn, commandWords, fileTextOrNull, isObject, jsonOrNull } from '#foundation';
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

/** Reduces a failure in the time that is left, and writes the result to the directory of its run. `shrink` first makes one from real nodes exact. */
export async function shrinkFinding(
  { directory, command }: NightRecord,
  { store, leftMs, signal, shrinksPlan }: ShrinkContext,
): Promise<void> {
  // A pod has written the plan of such a run, so this machine does not run it unasked.
  if (directory === null || commandWords(command).some((word) => /^--namespace(?:=|$)/.test(word))) return;
  const run = join(store, directory);
  const secondsMax = (await shrinksPlan(run)) ? Math.min(planSeconds, leftMs / 4000) : scenarioSeconds;
  const seconds = Math.floor(Math.min(secondsMax, leftMs / 1000 - aroundSeconds));
  if (seconds < 1) return;
  const options = ['--out', join(run, shrunkName), '--time-limit', String(seconds), '--store', store];
  await resultOfCommand(['shrink', run, ...options], { timeLimitMs: (seconds + aroundSeconds) * 1000, signal });
}

/** The commands that repeat the small scenarios and plans of these records, by fingerprint. */
export function shrunkCommands(records: readonly NightRecord[], store: string): ReadonlyMap<string, string> {
  return new Map(
    records.flatMap(({ fingerprint, directory }) => {
      if (fingerprint === null || directory === null) return [];
      const path = join(store, directory, shrunkName);
      if (fileTextOrNull(path) === null) return [];
      // The file is a scenario, or the result of shrinking a plan.
      const { shrunk } = objectIn(path);
      return [[fingerprint, isObject(shrunk) ? String(shrunk['command']) : commandOn('replay', path)]];
    }),
  );
}

function objectIn(path: string): Readonly<Record<string, unknown>> {
  const value = jsonOrNull(fileTextOrNull(path) ?? '');
  return isObject(value) ? value : {};
}

import { join } from 'node:path';
import { fileTextOrNull, isObject, jsonOrNull, shellQuoted } from '#foundation';
import { resultOfCommand } from './commands/adapters/run-command.ts';
import type { NightRecord } from './night.ts';

const simulatedSeconds = 60;
/** A defined system is shrunk with real runs. It gets this long, but at most a quarter of the time that is left. */
const realSeconds = 1200;
/** `shrink` needs this long to read the run and to write its result. */
const aroundSeconds = 10;
const shrunkName = 'shrunk.json';

/** Reduces a failure in the time that is left, and writes the result to the directory of its run. */
export async function shrinkFinding(
  { directory }: NightRecord,
  { store, leftMs, signal }: Readonly<{ store: string; leftMs: number; signal: AbortSignal }>,
): Promise<void> {
  if (directory === null) return;
  const run = join(store, directory);
  const secondsMax =
    'system' in objectIn(join(run, 'plan.json')) ? Math.min(realSeconds, leftMs / 4000) : simulatedSeconds;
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
      return [
        [fingerprint, isObject(shrunk) ? String(shrunk['command']) : `npx ballotproof replay ${shellQuoted(path)}`],
      ];
    }),
  );
}

function objectIn(path: string): Readonly<Record<string, unknown>> {
  const value = jsonOrNull(fileTextOrNull(path) ?? '');
  return isObject(value) ? value : {};
}

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuoted } from '#foundation';
import { resultOfCommand } from './commands/adapters/run-command.ts';
import type { NightRecord } from './night.ts';

const secondsMax = 60;
/** `shrink` needs this long to read the run and to write its result. */
const aroundSeconds = 10;
const shrunkName = 'shrunk.json';

/** Reduces a failure to a small scenario in the directory of its run, if the simulator can do that in the time that is left. */
export async function shrinkFinding(
  { directory }: NightRecord,
  { store, leftMs, signal }: Readonly<{ store: string; leftMs: number; signal: AbortSignal }>,
): Promise<void> {
  const seconds = Math.min(secondsMax, Math.floor(leftMs / 1000) - aroundSeconds);
  if (directory === null || seconds < 1) return;
  const run = join(store, directory);
  const options = ['--out', join(run, shrunkName), '--time-limit', String(seconds), '--store', store];
  await resultOfCommand(['shrink', run, ...options], { timeLimitMs: (seconds + aroundSeconds) * 1000, signal });
}

/** The commands that repeat the small scenarios of these records, by fingerprint. */
export function shrunkCommands(records: readonly NightRecord[], store: string): ReadonlyMap<string, string> {
  return new Map(
    records.flatMap(({ fingerprint, directory }) => {
      if (fingerprint === null || directory === null) return [];
      const path = join(store, directory, shrunkName);
      return existsSync(path) ? [[fingerprint, `npx ballotproof replay ${shellQuoted(path)}`]] : [];
    }),
  );
}

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { relative } from 'node:path';
import { orElse } from '#foundation';
import type { Finding } from '#harness/judge';
import { sendResult } from '#harness/run';
import { storeEssential } from '#harness/stored';
import type { SystemVersion } from '#interfaces';
import type { CommandOutcome } from './run-command.ts';

/** Set for a command of a night: a `JournalPlace` as JSON. */
export const journalVariable = 'BALLOTPROOF_JOURNAL';

/** `path`: the night's `night.jsonl`. `stub`: the fields that name this command in each of its records. */
export type JournalPlace = Readonly<{ path: string; store: string; stub: object }>;

const systems = new Map<string, SystemVersion>();

/** Sends the version of a tested system. The journal gets it with each finding, because this command may be killed before its end. */
export async function recordSystem(system: SystemVersion): Promise<void> {
  systems.set(JSON.stringify(system), system);
  await sendResult({ kind: 'system', system });
}

/**
 * Stores all findings that this command has so far in the journal of its night, if it has one. Call it before a failure is announced. The final
 * record of the command replaces this one. It never throws.
 */
export function recordFindings(findings: readonly Finding[]): void {
  if (findings.length === 0) return;
  const place = process.env[journalVariable];
  const append = ({ path, store, stub }: JournalPlace): boolean => {
    const record = {
      ...stub,
      ...outcomeSoFar(findings, store),
      systems: [...systems.values()],
      tookMs: Math.round(process.uptime() * 1000),
    };
    return storeEssential(path, journalLine(path, record), { flag: 'a' });
  };
  // A command in a container does not see the journal, so its night has to store them.
  const isStored = place !== undefined && append(JSON.parse(place) as JournalPlace);
  void sendResult({ kind: 'found', findings, isStored });
}

/** The outcome of a command that has not reached its end. Its directories are relative to `store`. */
export function outcomeSoFar(findings: readonly Finding[], store: string): CommandOutcome {
  const [main, ...more] = findings.map((one) => ({
    ...one,
    directory: one.directory && relative(store, one.directory),
  }));
  return {
    verdict: main === undefined ? 'unknown' : 'invalid',
    ...(main ?? { sentence: 'it was cut off', fingerprint: null, directory: null, reproduce: '' }),
    ...(more.length > 0 && { moreFindings: more }),
    isCutOff: true,
    tookMs: 0,
  };
}

/** The text that appends a record to a journal. It first ends a line that a kill or a full disk has torn. */
export function journalLine(path: string, record: object): string {
  return `${orElse(() => isTorn(path), false) ? '\n' : ''}${JSON.stringify(record)}\n`;
}

function isTorn(path: string): boolean {
  const file = openSync(path, 'r');
  try {
    const last = Buffer.from('\n');
    readSync(file, last, 0, 1, Math.max(0, fstatSync(file).size - 1));
    return last.toString() !== '\n';
  } finally {
    closeSync(file);
  }
}

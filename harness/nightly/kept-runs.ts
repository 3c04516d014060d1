import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '#foundation';
import { removeRuns } from '#harness/report';
import type { NightRecord } from './night.ts';

type RecordedRun = Pick<NightRecord, 'directory' | 'verdict' | 'fingerprint' | 'morePassed' | 'page'>;

/** Applies `keep` to the runs of one night while it runs. Each passed run is measured once. */
export class KeptRuns {
  readonly #store: string;
  readonly #say: (line: string) => void;
  /** The sizes of the passed runs by their paths, oldest first. */
  readonly #passed = new Map<string, number>();
  /** The sizes of the other runs. Several records may name one of them. */
  readonly #staying = new Map<string, number>();
  #freeBytes: number;

  constructor(store: string, keepBytes: number, say: (line: string) => void) {
    this.#store = store;
    this.#freeBytes = keepBytes;
    this.#say = say;
  }

  /** Counts further runs. Then it removes passed runs, the oldest first, until all runs of the night fit. */
  add(records: readonly RecordedRun[]): void {
    for (const record of records.flatMap(runsOf)) {
      if (record.directory === null) continue;
      const path = join(this.#store, record.directory);
      const bytes = folderBytes(path);
      this.#freeBytes -= bytes - (this.#staying.get(path) ?? 0);
      if (!hasPassed(record)) this.#staying.set(path, bytes);
      else if (bytes > 0) this.#passed.set(path, bytes);
    }
    const surplus: string[] = [];
    for (const [path, bytes] of this.#passed) {
      if (this.#freeBytes >= 0) break;
      surplus.push(path);
      this.#passed.delete(path);
      this.#freeBytes += bytes;
    }
    removeRuns(surplus, this.#say);
  }
}

/** A record for each run of a command. */
export function runsOf(record: RecordedRun): readonly RecordedRun[] {
  const { morePassed = [] } = record;
  return [...morePassed.map((directory): RecordedRun => ({ directory, verdict: 'valid', fingerprint: null })), record];
}

/** Whether no report needs the run. A valid hunt may have a finding of its baseline, and the report names that run. */
export function hasPassed({ verdict, fingerprint }: RecordedRun): boolean {
  return verdict === 'valid' && fingerprint === null;
}

/** The size of all files below a folder; 0 if it is gone. */
export function folderBytes(path: string): number {
  return orElse(() => readdirSync(path, { withFileTypes: true }), []).reduce((sum, entry) => {
    const inner = join(path, entry.name);
    return sum + (entry.isDirectory() ? folderBytes(inner) : orElse(() => lstatSync(inner).size, 0));
  }, 0);
}

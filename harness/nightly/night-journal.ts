import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { jsonOrNull, orElse } from '#foundation';
import { storeEssential } from '#harness/stored';
import { recordOf } from './ledger/stored-ledger.ts';
import type { NightRecord } from './night.ts';
import { journalLine } from './subcommand/record-findings.ts';

/** The `night.jsonl` of a night. The night and its current command both append to it. */
export class NightJournal {
  readonly path: string;
  /** The records that the disk has refused. The answer still gets them. */
  #unwritten: readonly NightRecord[] = [];

  constructor(path: string) {
    this.path = path;
  }

  get sizeBytes(): number {
    return orElse(() => statSync(this.path).size, 0);
  }

  /** It never throws. */
  add(record: NightRecord): void {
    const waiting = [...this.#unwritten, record];
    const refused = waiting.findIndex((one) => !storeEssential(this.path, journalLine(this.path, one), { flag: 'a' }));
    this.#unwritten = refused < 0 ? [] : waiting.slice(refused);
  }

  /** The latest record of each command, from an earlier size of the file on. A torn line is skipped. */
  records(fromBytes: number = 0): readonly NightRecord[] {
    const lines = this.#text(fromBytes).split('\n');
    const all = [...lines.flatMap((line) => recordOf(jsonOrNull(line)) ?? []), ...this.#unwritten];
    return [...new Map(all.map((record, place) => [record.id ?? place, record])).values()];
  }

  /** A kill may tear the last line, and loses no record by that. */
  hasTornLine({ isLastCounted }: Readonly<{ isLastCounted: boolean }>): boolean {
    const lines = orElse(() => this.#text(0), '?\n').split('\n');
    return lines
      .slice(0, isLastCounted ? undefined : -1)
      .some((line) => line !== '' && recordOf(jsonOrNull(line)) === null);
  }

  #text(fromBytes: number): string {
    const bytes = Buffer.alloc(Math.max(0, this.sizeBytes - fromBytes));
    if (bytes.length === 0) return '';
    const file = openSync(this.path, 'r');
    try {
      return bytes.toString('utf8', 0, readSync(file, bytes, 0, bytes.length, fromBytes));
    } finally {
      closeSync(file);
    }
  }
}

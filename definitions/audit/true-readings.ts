import { rmSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { hiddenNotesOf, readJson, type Secrets, type WrittenLines, writtenLines } from '#foundation';
import { storeJson } from '#harness/stored';
import type { LineTaker } from './for-each-line.ts';

type Place = Parameters<LineTaker>[1];

/** Reads the lines of one log in their order. It gets all texts for which a line may stand, and returns none of their words. */
export type LineReader<Reading> = (texts: readonly string[], place: Place) => Reading;

/**
 * Reads a log as its node wrote it, before the secrets were hidden. Only the command that makes a run has them. It stores each reading that
 * the hidden line would not give, so that `check` comes to the same verdict.
 */
export class TrueReadings<Reading> {
  /** Whether some lines cannot be read, because the run ended before it was judged. */
  readonly hasGaps: boolean;
  readonly #log: string;
  readonly #written: WrittenLines | null;
  readonly #readers: Readonly<Record<'shown' | 'written', LineReader<Reading>>>;
  readonly #kept: Record<number, Reading>;

  constructor(log: string, secrets: Secrets | undefined, newReader: () => LineReader<Reading>) {
    this.#log = log;
    this.#written = writtenLines(log, secrets);
    this.#readers = { shown: newReader(), written: newReader() };
    this.#kept = (readJson(`${log}.json`) ?? {}) as Record<number, Reading>;
    this.hasGaps = this.#written !== null && secrets === undefined;
  }

  of(line: string, place: Place): Reading {
    const shown = this.#readers.shown([line], place);
    if (this.#written === null) return this.#kept[place.number] ?? shown;
    const written = this.#readers.written(this.#written(line), place);
    if (!isDeepStrictEqual(written, shown)) this.#kept[place.number] = written;
    return written;
  }

  /** Call it after the last line. */
  store(): void {
    if (this.#written === null || this.hasGaps) return;
    if (Object.keys(this.#kept).length > 0) storeJson(`${this.#log}.json`, this.#kept);
    rmSync(hiddenNotesOf(this.#log), { force: true });
  }
}

import { encodeJournalFrame } from './journal-codec.ts';
import type { Effect } from './protocol/effects.ts';
import type { JournalRecord } from './protocol/records.ts';
import type { Rules } from './protocol/rules.ts';

/** The maximum number of notes that wait for the next sync. */
const notesMax = 512;

/**
 * Decides which records the next sync writes, and in which frames. The result depends on the effects alone, so that a
 * replay writes the same bytes.
 */
export class PendingRecords {
  readonly #rules: Pick<Rules, 'journalFrames'>;
  #frames: number;
  #notes: JournalRecord[] = [];

  /** `frames`: the number of frames in the journal. */
  constructor(rules: Pick<Rules, 'journalFrames'>, frames: number) {
    this.#rules = rules;
    this.#frames = frames;
  }

  /** Returns the bytes to write after a batch, or null if there are none. Notes alone cause a sync only if there are many. */
  takeFor(effects: readonly Effect[]): Buffer | null {
    let records: JournalRecord[] | null = null;
    for (const effect of effects) {
      const { kind } = effect;
      if (kind === 'note') this.#notes.push(effect.record);
      else if (kind === 'persist') (records ??= []).push(effect.record);
    }
    return records === null && this.#notes.length <= notesMax ? null : this.#take(records ?? []);
  }

  /** Returns the remaining notes before the node stops, or null if there are none. */
  takeRest(): Buffer | null {
    return this.#notes.length === 0 ? null : this.#take([]);
  }

  #take(records: readonly JournalRecord[]): Buffer {
    const together = this.#notes;
    this.#notes = [];
    for (const record of records) together.push(record);
    const frames = this.#rules.journalFrames(together);
    const only = frames[0];
    if (only !== undefined && frames.length === 1) return this.#encode(only);
    return Buffer.concat(frames.map((framed) => this.#encode(framed)));
  }

  #encode(records: readonly JournalRecord[]): Buffer {
    this.#frames += 1;
    return encodeJournalFrame(this.#frames, records);
  }
}

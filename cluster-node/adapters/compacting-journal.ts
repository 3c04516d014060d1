import { compactRecords } from '../compact-records.ts';
import { decodeJournal, encodeCompacted, splitCompacted } from '../journal-codec.ts';
import type { JournalStorage } from '../ports.ts';
import type { Rules } from '../protocol/rules.ts';
import { unlessOutOfFiles } from './durable-files.ts';

/** A journal whose content can be replaced. No append may be in progress during `archive` and `replace`. */
export interface ReplaceableJournal extends JournalStorage {
  readonly sizeBytes: number;
  read(): Buffer;
  /** Keeps the frames from number `firstFrame` on for the audit. */
  archive(firstFrame: number, bytes: Buffer): void;
  /** After a crash the journal has either its old content or all of `bytes`. */
  replace(bytes: Buffer): void;
}

/**
 * A journal that replaces forgotten instances by a snapshot whenever it has doubled in size. It does so between an append and its
 * `done`, when every promise and vote of the replica is on disk. The replaced frames go to the archive. protocol.md 4.8.
 */
export class CompactingJournal implements JournalStorage {
  readonly #file: ReplaceableJournal;
  readonly #rules: Rules;
  readonly #forgotten: () => number;
  readonly #growthMinBytes: number;
  #compactedThrough: number;
  #compactedBytes = 0;

  /**
   * `forgotten`: the instance up to which the replica has forgotten everything. `growthMinBytes`: the least growth between
   * two snapshots.
   */
  constructor(file: ReplaceableJournal, rules: Rules, forgotten: () => number, growthMinBytes: number = 128 * 1024) {
    this.#growthMinBytes = growthMinBytes;
    this.#file = file;
    this.#rules = rules;
    this.#forgotten = forgotten;
    this.#compactedThrough = forgotten();
  }

  append(bytes: Buffer, done: (error: Error | null) => void): void {
    this.#file.append(bytes, (error) => done(error ?? this.#compactIfDue()));
  }

  #compactIfDue(): Error | null {
    const growthBytes = this.#file.sizeBytes - this.#compactedBytes;
    if (growthBytes < Math.max(this.#growthMinBytes, this.#compactedBytes)) return null;
    const forgotten = this.#forgotten();
    if (forgotten <= this.#compactedThrough) return null;
    try {
      unlessOutOfFiles(() => this.#compact(forgotten));
      return null;
    } catch (error) {
      if (error instanceof Error && 'syscall' in error) return error;
      throw error;
    }
  }

  #compact(forgotten: number): void {
    const bytes = this.#file.read();
    const { records, frames } = decodeJournal(bytes, this.#rules.keepsLastFrame);
    const { replacedFrames, appended } = splitCompacted(bytes);
    // After a crash between these two steps, the next snapshot replaces this part of the archive by a longer one.
    this.#file.archive(replacedFrames + 1, appended);
    this.#file.replace(encodeCompacted(frames, compactRecords(records, forgotten, this.#rules)));
    this.#compactedThrough = forgotten;
    this.#compactedBytes = this.#file.sizeBytes;
  }
}

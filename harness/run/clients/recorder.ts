import type { Op } from '#checker';
import type { Secrets } from '#foundation';
import { StoredHistory } from '#harness/stored';
import type { Clock, Recorder } from '#interfaces';
import { EventLoopDelay } from '../adapters/event-loop-delay.ts';

/** Receives each operation after it is written. */
export type OpObserver = (op: Op) => void;

/** Numbers and dates the operations, and stores each one before anybody else sees it. */
export class FileRecorder implements Recorder, Disposable {
  readonly #clock: Clock;
  readonly #observer: OpObserver;
  readonly #loopDelay: EventLoopDelay | null;
  #history: StoredHistory | null;
  #nextIndex = 0;

  /** `isVirtual`: the time of the clock stands still while this process computes, so it has no lag. Only the file lacks the `secrets`. */
  constructor(path: string, clock: Clock, observer: OpObserver, isVirtual = false, secrets: Secrets = {}) {
    this.#loopDelay = isVirtual ? null : new EventLoopDelay();
    this.#history = new StoredHistory(path, secrets);
    this.#clock = clock;
    this.#observer = observer;
  }

  record(op: Omit<Op, 'index' | 'timeNs'>, timeNs: number = this.#clock.nowNs()): Op {
    const stamped: Op = { index: this.#nextIndex, ...op, timeNs };
    // A late response must not be written after the end of the history.
    if (this.#history === null) return stamped;
    this.#history.append(stamped);
    this.#nextIndex += 1;
    this.#observer(stamped);
    return stamped;
  }

  /**
   * The delay between the arrival of a response and its record (99th percentile, milliseconds). Responses wait for the event
   * loop, which slow writes also delay.
   */
  lagP99Ms(): number {
    return this.#loopDelay?.p99Ms() ?? 0;
  }

  /** @throws the error of a full disk */
  [Symbol.dispose](): void {
    using _history = this.#history;
    this.#history = null;
    this.#loopDelay?.[Symbol.dispose]();
  }
}

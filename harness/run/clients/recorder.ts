import { closeSync, fstatSync, openSync, writeSync } from 'node:fs';
import type { Op } from '#checker';
import { lacksRoom, type Secrets } from '#foundation';
import { opHider } from '#harness/stored';
import type { Clock, Recorder } from '#interfaces';
import { EventLoopDelay } from '../adapters/event-loop-delay.ts';

/** Receives each operation after it is written. */
export type OpObserver = (op: Op) => void;

/**
 * Writes `history.jsonl`. `record` returns after the kernel has taken the whole line, so that nothing recorded is lost if the
 * controller is killed. At worst the last line is incomplete.
 */
export class FileRecorder implements Recorder, Disposable {
  readonly #clock: Clock;
  readonly #observer: OpObserver;
  readonly #hide: (op: Op) => Op;
  readonly #loopDelay: EventLoopDelay | null;
  #file: number | null;
  #sizeBytes: number;
  #nextIndex = 0;
  /** The error of a full disk. Timers record too, and an error there would end the process before it has removed its nodes. */
  #failure: Error | null = null;

  /** `isVirtual`: the time of the clock stands still while this process computes, so it has no lag. Only the file lacks the `secrets`. */
  constructor(path: string, clock: Clock, observer: OpObserver, isVirtual = false, secrets: Secrets = {}) {
    this.#hide = opHider(secrets);
    this.#loopDelay = isVirtual ? null : new EventLoopDelay();
    this.#file = openSync(path, 'a');
    this.#sizeBytes = fstatSync(this.#file).size;
    this.#clock = clock;
    this.#observer = observer;
  }

  record(op: Omit<Op, 'index' | 'timeNs'>, timeNs: number = this.#clock.nowNs()): Op {
    const stamped: Op = { index: this.#nextIndex, ...op, timeNs };
    // A late response must not be written after the end of the history.
    if (this.#file === null) return stamped;
    const line = Buffer.from(`${JSON.stringify(this.#hide(stamped))}\n`);
    // A write with a position does not stop the controller of a simulation.
    try {
      for (let done = 0; done < line.length && this.#failure === null; )
        done += writeSync(this.#file, line, done, line.length - done, this.#sizeBytes + done);
    } catch (error) {
      if (!(error instanceof Error && lacksRoom(error))) throw error;
      this.#failure = error;
    }
    this.#sizeBytes += line.length;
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
    if (this.#file !== null) closeSync(this.#file);
    this.#file = null;
    this.#loopDelay?.[Symbol.dispose]();
    if (this.#failure !== null) throw this.#failure;
  }
}

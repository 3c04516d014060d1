import { setPreciseTimer } from './precise-timer.ts';

type Delayed = Readonly<{ dueAtMs: number; sizeBytes: number; act: () => void }>;

/** Above this limit the sender has to wait. A link with a 10 s delay reaches it at 6 MB per second. */
const heldBytesMax = 64 * 1024 * 1024;

/**
 * Delays actions by the same time, so that they keep their order and each has its own due time. Without a delay it acts
 * immediately.
 */
export class DelayLine {
  readonly #delayMs: number;
  #queue: Delayed[] = [];
  #heldBytes = 0;
  #cancelTimer: (() => void) | null = null;

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  /** Whether the sender should wait before it pushes more. */
  get isFull(): boolean {
    return this.#heldBytes >= heldBytesMax;
  }

  /** Performs `act`, which passes on `sizeBytes`, after the delay. */
  push(sizeBytes: number, act: () => void): void {
    if (this.#delayMs === 0) return act();
    this.#queue.push({ dueAtMs: performance.now() + this.#delayMs, sizeBytes, act });
    this.#heldBytes += sizeBytes;
    this.#wait();
  }

  /** Drops all waiting actions. */
  clear(): void {
    this.#queue = [];
    this.#heldBytes = 0;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  #wait(): void {
    const [first] = this.#queue;
    if (first === undefined || this.#cancelTimer !== null) return;
    this.#cancelTimer = setPreciseTimer(first.dueAtMs, () => this.#actOnDue());
  }

  /** An action may change the line, for example clear it, before the next one. */
  #actOnDue(): void {
    const nowMs = performance.now();
    this.#cancelTimer = null;
    for (let [first] = this.#queue; first !== undefined && first.dueAtMs <= nowMs; [first] = this.#queue) {
      this.#queue.shift();
      this.#heldBytes -= first.sizeBytes;
      first.act();
    }
    this.#wait();
  }
}

import { mixed, textHash, valueHash } from './chance.ts';
import type { SimEvent } from './sim-event.ts';

/** The codes of the counted kinds of events. */
const counted = { delivered: 1, timer: 2, durable: 3, failedSync: 4, client: 5 } as const;

const bits = new Float64Array(1);
const words = new Int32Array(bits.buffer);

/**
 * Counts the events of a run (a delivered message, a timer, a finished sync, a step of a client) and hashes them in order:
 * time, kind, node and content. Runs with the same hash are identical. Two 32-bit lanes make accidental collisions
 * unlikely.
 */
export class RunHash {
  #events = 0;
  #low = 0x243f6a88;
  #high = 0x85a308d3;

  /** The number of events so far. */
  get events(): number {
    return this.#events;
  }

  /** 16 hexadecimal digits. */
  get hex(): string {
    return [this.#high, this.#low].map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join('');
  }

  /** Other kinds of events follow from those that are counted here. */
  observe(event: SimEvent, nowMs: number): void {
    const { kind } = event;
    if (kind === 'delivered') this.onDelivered(event, nowMs);
    else if (kind === 'timer') this.#add(nowMs, counted.timer, event.node, textHash(event.timer));
    else if (kind === 'durable') this.#add(nowMs, counted.durable, event.node, event.checksum);
    else if (kind === 'failed-sync') this.#add(nowMs, counted.failedSync, event.node, event.checksum);
    else if (kind === 'asked') this.#add(nowMs, counted.client, event.node, valueHash(event.value));
    else if (kind === 'answered') {
      const content = mixed(valueHash(event.value), textHash(JSON.stringify(event.outcome)));
      this.#add(nowMs, counted.client, event.node, content);
    }
  }

  onDelivered({ from, to, hash }: Extract<SimEvent, { kind: 'delivered' }>, nowMs: number): void {
    this.#add(nowMs, counted.delivered, to, mixed(hash, from));
  }

  /** `content`: a hash of the rest of the event. */
  #add(atMs: number, kind: number, node: number, content: number): void {
    this.#events += 1;
    bits[0] = atMs;
    const place = Math.imul(kind, 64) + node;
    this.#low = Math.imul(this.#low ^ place ^ (words[0] ?? 0), 0x85ebca6b);
    this.#low = Math.imul(this.#low ^ (this.#low >>> 15) ^ content, 0xc2b2ae35);
    this.#high = Math.imul(this.#high ^ content ^ (words[1] ?? 0), 0x27d4eb2f);
    this.#high = Math.imul(this.#high ^ (this.#high >>> 13) ^ this.#low, 0x165667b1);
  }
}

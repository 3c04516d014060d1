import type { HeldMessage } from '#interfaces';

type Waiting = Readonly<{ held: HeldMessage; pass(): void }>;

/** A schedule holds only a few messages. Above this limit new ones are lost, as in a full network. */
const heldMax = 100_000;

/** Holds the messages between nodes until they are released, or until the gate is opened permanently. */
export class MessageGate {
  #waiting: Waiting[] = [];
  #isOpen = false;

  /** The held messages, in order of arrival. */
  get held(): readonly HeldMessage[] {
    return this.#waiting.map(({ held }) => held);
  }

  /** Holds a message. Its release calls `pass`; an open gate calls it immediately. */
  take(held: HeldMessage, pass: () => void): void {
    if (this.#isOpen) pass();
    else if (this.#waiting.length < heldMax) this.#waiting.push({ held, pass });
  }

  /** Delivers the messages for which `isMeant` is true, in order, and returns their number. Messages that they cause are held. */
  release(isMeant: (held: HeldMessage) => boolean): number {
    const released = new Set(this.#waiting.filter(({ held }) => isMeant(held)));
    this.#waiting = this.#waiting.filter((waiting) => !released.has(waiting));
    for (const { pass } of released) pass();
    return released.size;
  }

  /** Delivers copies of the messages for which `isMeant` is true, keeps them, and returns their number. */
  repeat(isMeant: (held: HeldMessage) => boolean): number {
    const repeated = this.#waiting.filter(({ held }) => isMeant(held));
    for (const { pass } of repeated) pass();
    return repeated.length;
  }

  /** Delivers the held messages, in order, and lets all others pass. */
  passAll(): void {
    this.#isOpen = true;
    for (const { pass } of this.#waiting.splice(0)) pass();
  }

  /** Drops the held messages and lets all others pass. */
  open(): void {
    this.#isOpen = true;
    this.#waiting = [];
  }
}

import type { HeldMessages, Link } from '#nemesis';

/** One direction of a proxied connection at the gate of scenes. Each chunk counts as a message. */
export class GatedStream {
  readonly #gate: HeldMessages;
  readonly #link: Link;
  #heldCount = 0;
  #end: (() => void) | null = null;

  constructor(gate: HeldMessages, link: Link) {
    [this.#gate, this.#link] = [gate, link];
  }

  /** Calls `write` now, or when the gate lets the chunk pass. */
  send(write: () => void): void {
    if (!this.#gate.holds(this.#link.from, this.#link.to)) return write();
    this.#heldCount += 1;
    const deliver = (): void => {
      write();
      if (--this.#heldCount === 0) this.#end?.();
    };
    this.#gate.add({ ...this.#link, connection: this, deliver });
  }

  /** Calls `end` after the last held chunk. The end of a stream is no message. */
  end(end: () => void): void {
    if (this.#heldCount === 0) end();
    else this.#end = end;
  }
}

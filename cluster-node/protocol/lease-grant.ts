/** The duration of a lease by the clock of the acceptor, in milliseconds. It is the same on all nodes. */
export const leaseMs = 1_000;

/**
 * The acceptor's side of a lease: until it expires, a 1a of any other node is ignored. The lease is not on disk, so a
 * restarted acceptor ignores every 1a for as long as a lease from before the restart may last. protocol.md 4.7 (c).
 */
export class LeaseGrant {
  #holder: number | null = null;
  #untilMs = Number.NEGATIVE_INFINITY;

  grant(holder: number, nowMs: number): void {
    this.#holder = holder;
    this.#untilMs = nowMs + leaseMs;
  }

  /** Ignores every 1a until `untilMs`, because a lease may have been granted before a restart. */
  keepSilentUntil(untilMs: number): void {
    this.#holder = null;
    this.#untilMs = untilMs;
  }

  /** True while a lease of a node other than `candidate` may be valid. */
  forbids(candidate: number, nowMs: number): boolean {
    return nowMs < this.#untilMs && candidate !== this.#holder;
  }
}

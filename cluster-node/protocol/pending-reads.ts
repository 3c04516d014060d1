import type { Step } from './step.ts';
import type { Value } from './value.ts';

const pendingMax = 10_000;

/**
 * `value`: the read to answer; null: the node needs the index to execute commands, and no client waits. `known`: this node knew all
 * decisions up to this instance when it asked first.
 */
type PendingRead = { readonly value: Value | null; readonly known: number; askedAtMs: number; instance: number | null };

/**
 * This node's requests for a read index. The node must apply all instances up to that index before it may answer a read from its
 * own state.
 */
export class PendingReads {
  readonly #reads = new Map<number, PendingRead>();
  #id = 0;

  /**
   * Starts the ids of this incarnation. Ids of different incarnations differ, so that a late answer to a request from
   * before a restart is ignored.
   */
  beginIncarnation(incarnation: number): void {
    this.#id = incarnation * 2 ** 32;
  }

  get isEmpty(): boolean {
    return this.#reads.size === 0;
  }

  /** True while the leader has not answered every request. */
  get isAsking(): boolean {
    for (const { instance } of this.#reads.values()) if (instance === null) return true;
    return false;
  }

  /** Returns the id of the new request, or null when too many reads are pending. `known`: every decision up to this instance is known. */
  add(value: Value | null, known: number, step: Step): number | null {
    // the node's own request is exempt from the limit: without that index it may never answer the pending reads
    if (value !== null && this.#reads.size >= pendingMax) return null;
    this.#id += 1;
    this.#reads.set(this.#id, { value, known, askedAtMs: step.nowMs, instance: null });
    return this.#id;
  }

  /** Handles the answer of the leader. Returns `known` of the request, or null if it is not pending. */
  onIndex(id: number, instance: number): number | null {
    const read = this.#reads.get(id);
    if (read === undefined) return null;
    read.instance ??= instance;
    return read.known;
  }

  /** Removes and returns the reads that may be answered once everything up to `applied` is applied. */
  takeReady(applied: number): readonly Value[] {
    const ready: Value[] = [];
    for (const [id, { value, instance }] of this.#reads) {
      if (instance === null || (instance > applied && value !== null)) continue;
      this.#reads.delete(id);
      if (value !== null) ready.push(value);
    }
    return ready;
  }

  /** Returns the ids of overdue requests, to ask again. */
  takeDue(step: Step): readonly number[] {
    const due: number[] = [];
    for (const [id, read] of this.#reads) {
      if (read.instance !== null || step.nowMs - read.askedAtMs < step.pace.resendMs) continue;
      read.askedAtMs = step.nowMs;
      due.push(id);
    }
    return due;
  }
}

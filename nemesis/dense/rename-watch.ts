import type { Cluster } from '#interfaces';

const shortShare = 1 / 8;

/** A wait for a rename is long, and many systems rename nothing unless an operator acts. This keeps their runs from idling. */
export class RenameWatch implements Disposable {
  readonly #clock: Cluster['clock'];
  readonly #startNs: number;
  readonly #listener: Disposable | undefined;
  #hasRenamed = false;

  constructor(cluster: Pick<Cluster, 'clock' | 'listen'>, isOperatorActing: () => boolean) {
    this.#clock = cluster.clock;
    this.#startNs = cluster.clock.nowNs();
    this.#listener = cluster.listen?.(['rename'], () => {
      this.#hasRenamed ||= !isOperatorActing();
    });
  }

  /** Until a node has renamed a file by itself, the time since the start of the run counts as part of each wait. */
  patienceMs(plannedMs: number): number {
    const passedMs = Math.round((this.#clock.nowNs() - this.#startNs) / 1e6);
    return this.#hasRenamed ? plannedMs : Math.max(Math.ceil(plannedMs * shortShare), plannedMs - passedMs);
  }

  [Symbol.dispose](): void {
    this.#listener?.[Symbol.dispose]();
  }
}

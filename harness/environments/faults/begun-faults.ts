import type { ActiveFault, Fault, FaultInjector } from '#ports';

/** A fault that is ready to begin. */
export interface PreparedFault extends ActiveFault {
  begin(signal: AbortSignal): Promise<void>;
  /** Heals the fault at the end of a run. Absent: like `heal`. */
  healForGood?(signal: AbortSignal): Promise<void>;
}

/** Tracks the faults of a cluster from injection to healing. Each is healed once, even if it was only partly injected. */
export class BegunFaults implements FaultInjector {
  readonly #prepare: (fault: Fault) => PreparedFault;
  readonly #begun = new Set<PreparedFault>();

  constructor(prepare: (fault: Fault) => PreparedFault) {
    this.#prepare = prepare;
  }

  async inject(fault: Fault, signal: AbortSignal): Promise<ActiveFault> {
    signal.throwIfAborted();
    const prepared = this.#prepare(fault);
    this.#begun.add(prepared); // added first, so that a partly injected fault is healed too
    await prepared.begin(signal);
    return {
      fault,
      probe: (probing) => prepared.probe(probing),
      heal: (healing) => this.#heal(prepared, () => prepared.heal(healing)),
    };
  }

  /** Heals every fault, and fails afterwards if one could not be healed. */
  async healAll(signal: AbortSignal): Promise<void> {
    const outcomes = await Promise.allSettled(
      [...this.#begun].map((prepared) =>
        this.#heal(prepared, () => prepared.healForGood?.(signal) ?? prepared.heal(signal)),
      ),
    );
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  async #heal(prepared: PreparedFault, heal: () => Promise<void>): Promise<void> {
    if (!this.#begun.has(prepared)) return;
    await heal();
    this.#begun.delete(prepared);
  }
}

import { invariant } from '#foundation';
import type { ActiveFault, Fault, FaultInjector } from '#interfaces';

/** A fault that is ready to begin. */
export interface PreparedFault extends ActiveFault {
  begin(signal: AbortSignal): Promise<void>;
  /** Heals the fault at the end of a run. Absent: like `heal`. */
  healForGood?(signal: AbortSignal): Promise<void>;
}

/** An injector for each of these kinds. `prepare`: prepares another fault that is part of this one. */
export type Injectors<Kinds extends Fault['kind'] = Exclude<Fault['kind'], 'quiet'>> = {
  readonly [Kind in Kinds]: (fault: Extract<Fault, { kind: Kind }>, prepare: Prepare) => PreparedFault;
};

type Prepare = (fault: Fault) => PreparedFault;

/** Tracks the faults of a cluster from injection to healing. Each is healed once, even if it was only partly injected. */
export class BegunFaults implements FaultInjector {
  readonly #injectors: Partial<Injectors>;
  readonly #overlapping: Partial<Injectors>;
  readonly #begun = new Set<PreparedFault>();

  /** `overlapping`: the injectors whose faults wait for no node. */
  constructor(injectors: Partial<Injectors>, overlapping: Partial<Injectors> = injectors) {
    this.#overlapping = overlapping;
    this.#injectors = injectors;
  }

  async inject(fault: Fault, signal: AbortSignal, how?: Readonly<{ mayOverlap: boolean }>): Promise<ActiveFault> {
    signal.throwIfAborted();
    const prepared = this.#prepare(fault, how?.mayOverlap === true ? this.#overlapping : this.#injectors);
    this.#begun.add(prepared); // added first, so that a partly injected fault is healed too
    await prepared.begin(signal);
    if (fault.kind === 'quorums' && fault.isOneWay === true) this.#begun.delete(prepared);
    return {
      fault,
      repairs: () => prepared.repairs?.() ?? [],
      ...(prepared.untilDone !== undefined && { untilDone: prepared.untilDone.bind(prepared) }),
      ...(prepared.struck !== undefined && { struck: prepared.struck.bind(prepared) }),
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

  #prepare<Kind extends Fault['kind']>(
    fault: Extract<Fault, { kind: Kind }> & Readonly<{ kind: Kind }>,
    injectors: Partial<Injectors<Fault['kind']>>,
  ): PreparedFault {
    const injector: Partial<Injectors<Fault['kind']>>[Kind] = injectors[fault.kind];
    invariant(injector !== undefined, 'an environment is asked only for faults that it supports', { kind: fault.kind });
    return injector(fault, (part) => this.#prepare(part, injectors));
  }

  async #heal(prepared: PreparedFault, heal: () => Promise<void>): Promise<void> {
    if (!this.#begun.has(prepared)) return;
    await heal();
    this.#begun.delete(prepared);
  }
}

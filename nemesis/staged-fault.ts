import type { ActiveFault, Clock, Fault, FaultStage, ProbeResult } from '#interfaces';
import type { AddFault } from './fault-actions.ts';
import { without } from './grudge.ts';
import { probeAll, together } from './probe-all.ts';

/**
 * A sequence of fault stages, treated as one fault. Faults that two successive stages share stay in force between them:
 * first the new faults begin, then the old ones end. The fault is in force if every fault of the current stage is. It
 * is healed when nothing of any stage is left.
 */
export class StagedFault {
  readonly #inject: AddFault;
  readonly #clock: Clock;
  readonly #begun = new Map<string, ActiveFault>();
  readonly #inForce = new Map<string, ActiveFault>();
  /** The healings that a stage did not wait for. */
  readonly #healings: Promise<void>[] = [];

  constructor({ inject, clock }: Readonly<{ inject: AddFault; clock: Clock }>) {
    this.#inject = inject;
    this.#clock = clock;
  }

  async enter({ faults, readyWithinMs }: FaultStage, signal: AbortSignal): Promise<void> {
    for (const fault of faults) await this.#begin(fault);
    const wanted = faults.map((fault) => JSON.stringify(fault));
    const over = [...this.#inForce.keys()].filter((name) => !wanted.includes(name));
    if (readyWithinMs === undefined) {
      await this.#end(over, signal);
      return;
    }
    // Links come back first, so that a node that wakes finds them.
    const cuts = over.filter((name) => this.#inForce.get(name)?.fault.kind === 'partition');
    await this.#end(cuts, signal);
    const healing = this.#end(without(over, cuts), signal);
    healing.catch(() => undefined); // `heal` throws the error
    this.#healings.push(healing);
    await Promise.race([healing, this.#clock.sleep(readyWithinMs, signal)]);
  }

  async probe(signal: AbortSignal): Promise<ProbeResult> {
    const inForce = await probeAll([...this.#inForce.values()], signal);
    const over = [...this.#begun].filter(([name]) => !this.#inForce.has(name)).map(([, active]) => active);
    // Faults of earlier stages are probed only when nothing is in force, because a later stage may have the same
    // effect.
    const left = inForce.some(({ effective }) => effective) ? [] : await probeAll(over, signal);
    return { ...together([...inForce, ...left]), effective: together(inForce).effective };
  }

  async heal(signal: AbortSignal): Promise<void> {
    await this.#end([...this.#inForce.keys()], signal);
    if (this.#healings.length > 0) await Promise.all(this.#healings.splice(0));
  }

  async #begin(fault: Fault): Promise<void> {
    const name = JSON.stringify(fault);
    if (this.#inForce.has(name)) return;
    const active = await this.#inject(fault);
    this.#inForce.set(name, active);
    this.#begun.set(name, active);
  }

  /** In parallel, because one healing may depend on another. */
  async #end(names: readonly string[], signal: AbortSignal): Promise<void> {
    await Promise.all(
      names.map(async (name) => {
        const active = this.#inForce.get(name);
        this.#inForce.delete(name);
        await active?.heal(signal);
      }),
    );
  }
}

import type { ActiveFault, Clock, Fault, OverlapFault, ProbeResult } from '#interfaces';
import type { AddFault } from './fault-actions.ts';
import { faultType } from './fault-kinds.ts';
import { probeAll, together } from './probe-all.ts';

/**
 * Treats overlapping faults as one. They begin one after the other and end one after the other. Link faults end first,
 * because a node may need other nodes to become ready.
 */
export class OverlappingFaults {
  readonly fault: OverlapFault;
  readonly #parts: Readonly<{ inject: AddFault; clock: Clock; gapMs: number }>;
  readonly #active: ActiveFault[] = [];

  /** `gapMs`: the time between two injections, and between two heals. */
  constructor(fault: OverlapFault, parts: Readonly<{ inject: AddFault; clock: Clock; gapMs: number }>) {
    this.fault = fault;
    this.#parts = parts;
  }

  async begin(signal: AbortSignal): Promise<void> {
    const { inject, clock, gapMs } = this.#parts;
    for (const [place, fault] of this.fault.faults.entries()) {
      if (place > 0) await clock.sleep(gapMs, signal);
      this.#active.push(await inject(fault));
    }
  }

  /** In force if every part is, and healed if no part is left. */
  async probe(signal: AbortSignal): Promise<ProbeResult> {
    return together(await probeAll(this.#active, signal));
  }

  repairs(): readonly string[] {
    return this.#active.flatMap((active) => active.repairs?.() ?? []);
  }

  async heal(signal: AbortSignal): Promise<void> {
    const { clock, gapMs } = this.#parts;
    const links = this.#active.filter(({ fault }) => isOfLinks(fault));
    const others = this.#active.filter(({ fault }) => !isOfLinks(fault));
    for (const [place, active] of [...links, ...others].entries()) {
      if (place > 0) await clock.sleep(gapMs, signal);
      await active.heal(signal);
    }
  }
}

function isOfLinks({ kind }: Fault): boolean {
  return faultType(kind).hits === 'links';
}

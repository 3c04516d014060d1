import type { BasicFault, Clock } from '#interfaces';
import { completeGrudge } from '#nemesis';
import type { PreparedFault } from './begun-faults.ts';

export type ChangeCutsParts = Readonly<{ prepare(fault: BasicFault): PreparedFault; clock: Clock }>;

/** Enough for an election and some decisions. */
export const cutMs = 3_000;

/** The short faults within a change of the quorums. Each lasts as long as `meanwhile`, and is healed on every way out. */
export class ChangeCuts {
  readonly #parts: ChangeCutsParts;

  constructor(parts: ChangeCutsParts) {
    this.#parts = parts;
  }

  /** Cuts all links between the groups. @throws Error unless that has taken effect */
  async split(
    groups: readonly (readonly string[])[],
    signal: AbortSignal,
    meanwhile?: () => Promise<unknown>,
  ): Promise<void> {
    const fault = { kind: 'partition', variant: 'tight-classic', grudge: completeGrudge(groups) } as const;
    if (!(await this.disturb(fault, signal, meanwhile)))
      throw new Error(`${groups[0]?.join(', ')} could not be cut off during the change`);
  }

  /** Returns whether the fault took effect. */
  async disturb(
    fault: BasicFault,
    signal: AbortSignal,
    meanwhile: () => Promise<unknown> = () => this.#parts.clock.sleep(cutMs, signal),
  ): Promise<boolean> {
    const prepared = this.#parts.prepare(fault);
    try {
      await prepared.begin(signal);
      await meanwhile();
      return (await prepared.probe(signal)).effective;
    } finally {
      await prepared.heal(new AbortController().signal);
    }
  }
}

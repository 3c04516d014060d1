import type { NodeSet } from '#quorums';
import type { Value } from './value.ts';

/** `instance`: the instance that chose the command; infinite while none has. */
type Proposal = { readonly value: Value; instance: number };

/**
 * The nodes that wait for a command that they proposed in the open fast round. They count the votes of a recovery themselves, which
 * saves the delay of its announcement. Only the latest command of each node is tracked. This only affects speed. protocol.md 4.4.
 */
export class WaitingHomes {
  readonly #latest = new Map<number, Proposal>();

  onProposal(home: number, value: Value): void {
    this.#latest.set(home, { value, instance: Number.POSITIVE_INFINITY });
  }

  onChosen(instance: number, value: Value): void {
    for (const proposal of this.#latest.values())
      if (proposal.value === value) proposal.instance = Math.min(proposal.instance, instance);
  }

  /** The nodes that may not be able to execute their command until `instance` is decided. */
  waitingFor(instance: number): NodeSet {
    let homes: NodeSet = 0;
    for (const [home, proposal] of this.#latest) if (proposal.instance > instance) homes |= 1 << home;
    return homes;
  }

  clear(): void {
    this.#latest.clear();
  }
}

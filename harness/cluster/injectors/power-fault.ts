import type { ActiveFault, Fault, ProbeResult } from '#interfaces';
import { diskReach, fullReach, withinReach } from './disk-reach.ts';
import type { FaultyNode } from './faulty-node.ts';
import { KillFault, type KillParts } from './kill-fault.ts';

/**
 * Kills each node and cuts the power to its disk, which loses unsynced data. The proof is that the process has ended and
 * that a file written just before is lost. Healing starts the nodes again.
 */
export class PowerFault implements ActiveFault {
  readonly fault: Fault;
  readonly #nodes: readonly FaultyNode[];
  readonly #kill: KillFault;
  readonly #keepsNames: boolean;
  readonly #lost = new Map<string, boolean>();
  #reach = fullReach;

  /** `keepsNames`: as for `NodeDisk.losePower`. */
  constructor(parts: KillParts & Readonly<{ keepsNames?: boolean }>) {
    this.#keepsNames = parts.keepsNames ?? false;
    this.fault = parts.fault;
    this.#nodes = parts.nodes;
    this.#kill = new KillFault(parts);
  }

  async begin(): Promise<void> {
    await Promise.all(this.#nodes.map(async (node) => node.unplug?.()));
    await this.#kill.begin();
    this.#reach = await diskReach(this.#nodes);
    await Promise.all(
      this.#nodes.map(async (node) => {
        if ((await node.life()) === null)
          this.#lost.set(node.node, (await node.disk?.losePower(this.#keepsNames)) ?? false);
      }),
    );
  }

  async probe(): Promise<ProbeResult> {
    const { effective, evidence, ...rest } = await this.#kill.probe();
    const losses = this.#nodes.map(({ node }) => `the disk of ${node} ${this.#hasLost(node) ? 'lost' : 'kept'} it`);
    const seen = {
      effective: effective && this.#nodes.every(({ node }) => this.#hasLost(node)),
      ...rest,
      evidence: `${evidence}; unsynced test file: ${losses.join(', ')}${this.#keepsNames ? '; unsynced names were kept' : ''}`,
    };
    return withinReach(seen, this.#reach);
  }

  heal(signal: AbortSignal): Promise<void> {
    return this.#kill.heal(signal);
  }

  #hasLost(node: string): boolean {
    return this.#lost.get(node) === true;
  }
}

import type { ActiveFault, Fault, ProbeResult } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';
import { KillFault, type KillParts } from './kill-fault.ts';
import type { Move, NodeNetworks } from './node-networks.ts';
import type { VanishFault } from './vanish-fault.ts';

type SeenMove = Readonly<{ isThere: boolean; text: string }>;

/** Kills each node, and gives it another address, which it keeps. The proof is that of a kill, and that the network has that address. */
export class MoveFault implements ActiveFault {
  readonly fault: Fault;
  readonly #nodes: readonly FaultyNode[];
  readonly #kill: KillFault | VanishFault;
  readonly #move: NonNullable<NodeNetworks['move']>;
  readonly #moves = new Map<string, Move>();
  /** A later fault may move a node again. */
  #atHeal: readonly SeenMove[] | null = null;

  constructor(
    parts: KillParts,
    move: NonNullable<NodeNetworks['move']>,
    kill: KillFault | VanishFault = new KillFault(parts),
  ) {
    this.fault = parts.fault;
    this.#nodes = parts.nodes;
    this.#kill = kill;
    this.#move = move;
  }

  async begin(): Promise<void> {
    await this.#kill.begin();
    for (const node of this.#nodes) {
      if (this.#kill.hasKilled(node) && (await node.life()) === null)
        this.#moves.set(node.node, await this.#move(node.node));
    }
  }

  async probe(): Promise<ProbeResult> {
    const { effective, healed, isUnready = false, evidence } = await this.#kill.probe();
    const seen = this.#atHeal ?? (await this.#observe());
    const areThere = seen.every(({ isThere }) => isThere);
    return {
      effective: effective && areThere && seen.length === this.#nodes.length,
      healed: healed && areThere,
      ...(isUnready && areThere && { isUnready }),
      evidence: [evidence, ...seen.map(({ text }) => text)].join('; '),
    };
  }

  async heal(signal: AbortSignal): Promise<void> {
    try {
      await this.#kill.heal(signal);
    } finally {
      this.#atHeal = await this.#observe();
    }
  }

  #observe(): Promise<readonly SeenMove[]> {
    return Promise.all(
      Array.from(this.#moves, async ([node, { from, to, hasMoved }]) => {
        const isThere = await hasMoved();
        return { isThere, text: `${node} has ${isThere ? '' : 'not '}moved from ${from} to ${to}` };
      }),
    );
  }
}

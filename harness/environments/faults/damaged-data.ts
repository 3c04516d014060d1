import { invariant, waitUntil } from '#foundation';
import type { Fault, ProbeResult } from '#ports';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { cutShort, type Damage, flipBit, hasData, tearLastWrite, undo } from './damage.ts';
import type { FaultyNode } from './faulty-node.ts';
import { combineObservations, type NodeFaultParts, type NodeObservation } from './node-fault.ts';

type DataTrouble = 'flipped' | 'short' | 'torn';

const firstDataMs = 4_000;

const inflict: Readonly<Record<DataTrouble, (directory: string) => Promise<Damage | null>>> = {
  flipped: flipBit,
  short: cutShort,
  torn: tearLastWrite,
};

/**
 * Kills nodes, damages their data, and starts them again. A node that notices the damage refuses to start; healing repairs
 * its data then. A node that starts keeps the damaged data.
 */
export class DamagedData implements PreparedFault {
  readonly fault: Fault;
  readonly #trouble: DataTrouble;
  readonly #nodes: readonly FaultyNode[];
  readonly #readyTimeoutMs: number;
  readonly #damage = new Map<FaultyNode, Damage>();
  #isHealed = false;

  constructor(parts: NodeFaultParts & Readonly<{ trouble: DataTrouble }>) {
    this.fault = parts.fault;
    this.#trouble = parts.trouble;
    this.#nodes = parts.nodes;
    this.#readyTimeoutMs = parts.readyTimeoutMs;
  }

  async begin(signal: AbortSignal): Promise<void> {
    await Promise.all(
      this.#nodes.map(async (node) => {
        const { dataDirectory } = node;
        invariant(typeof dataDirectory === 'string', 'damaged data is within reach', { node: node.node });
        // a node that has just started has no data yet
        await waitUntil(() => hasData(dataDirectory), { timeoutMs: firstDataMs, signal });
        await node.kill();
        const damage = await inflict[this.#trouble](dataDirectory);
        if (damage !== null) this.#damage.set(node, damage);
        node.expectEnd?.(this.fault, true);
        await node.start(this.#readyTimeoutMs, signal).catch(() => undefined); // the probe reports the outcome
      }),
    );
  }

  async probe(): Promise<ProbeResult> {
    return combineObservations(await Promise.all(this.#nodes.map((node) => this.#observe(node))));
  }

  async heal(signal: AbortSignal): Promise<void> {
    this.#isHealed = true;
    await Promise.all(
      this.#nodes.map(async (node) => {
        const damage = this.#damage.get(node);
        if (damage !== undefined && (await node.life()) === null) await undo(damage);
        await node.start(this.#readyTimeoutMs, signal);
        node.expectEnd?.(this.fault, false);
      }),
    );
  }

  async #observe(node: FaultyNode): Promise<NodeObservation> {
    const damage = this.#damage.get(node);
    const runs = (await node.life()) !== null;
    const isReady = runs && (this.#isHealed ? await becomesHealthy(node) : await node.isHealthy());
    const conduct = runs ? 'runs despite the damage' : 'does not start';
    return {
      inForce: damage !== undefined && !this.#isHealed,
      healed: this.#isHealed && isReady,
      evidence:
        damage === undefined
          ? `${node.node} has too little data to damage`
          : `${node.node}: ${damage.text}; it ${conduct}`,
    };
  }
}

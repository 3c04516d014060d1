import type { ActiveFault, Fault, ProbeResult } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { FaultyNode, NodeLife } from './faulty-node.ts';
import { afterFault, combineObservations, type NodeFaultParts, type NodeObservation } from './node-fault.ts';

/**
 * `mayHaveExited`: an earlier step of the same fault may have ended a node (default: false). `graceMs`: the time that a node has after
 * SIGTERM; absent: it gets no SIGTERM.
 */
export type KillParts = Omit<NodeFaultParts, 'clock'> & Readonly<{ mayHaveExited?: boolean; graceMs?: number }>;

/** A node between two lives is kept down, as if it were killed at its first instruction. */
const nextLife: NodeLife = { key: '', process: 'about to restart', state: null };

/**
 * Sends SIGKILL to each node. The proof is that its process has ended, its ports are closed and no other one replaces it. Healing
 * starts the node again with its data. A node that had ended before the fault is not started, so that its own failure stays visible.
 */
export class KillFault implements ActiveFault {
  readonly fault: Fault;
  readonly #nodes: readonly FaultyNode[];
  readonly #readyTimeoutMs: number;
  readonly #mayHaveExited: boolean;
  readonly #graceMs: number | undefined;
  readonly #killed = new Map<FaultyNode, NodeLife>();
  readonly #portsBefore = new Map<FaultyNode, readonly number[]>();

  constructor(parts: KillParts) {
    this.#mayHaveExited = parts.mayHaveExited ?? false;
    this.#graceMs = parts.graceMs;
    this.fault = parts.fault;
    this.#nodes = parts.nodes;
    this.#readyTimeoutMs = parts.readyTimeoutMs;
  }

  async begin(): Promise<void> {
    await Promise.all(
      this.#nodes.map(async (node) => {
        const life = (await node.life()) ?? (node.comesBack === true ? nextLife : null);
        if (life !== null) this.#killed.set(node, life);
        this.#portsBefore.set(node, (await node.openPorts?.()) ?? []);
      }),
    );
    await Promise.all([...this.#killed.keys()].map((node) => node.kill(this.#graceMs)));
  }

  async probe(): Promise<ProbeResult> {
    return combineObservations(await Promise.all(this.#nodes.map((node) => this.#observe(node))));
  }

  async heal(signal: AbortSignal): Promise<void> {
    await Promise.all([...this.#killed.keys()].map((node) => node.start(this.#readyTimeoutMs, signal)));
  }

  hasKilled(node: FaultyNode): boolean {
    return this.#killed.has(node);
  }

  async #observe(node: FaultyNode): Promise<NodeObservation> {
    const killed = this.#killed.get(node);
    if (killed === undefined) {
      if (this.#mayHaveExited) return { inForce: true, healed: false, evidence: `${node.node} has exited` };
      return { inForce: false, healed: true, evidence: `${node.node} was already down before the kill` };
    }
    const life = await node.life();
    if (life === null && node.comesBack === true)
      return afterFault(`${node.node} restarts by itself and`, await becomesHealthy(node));
    const open = life === null ? ((await node.openPorts?.()) ?? []) : [];
    // Another container may share the network of a node, and keep a port of its own.
    if (open.length > 0 && this.#portsBefore.get(node)?.every((port) => open.includes(port)) === true) {
      const evidence = `${node.node}, ${killed.process}, is gone, but a server still listens on port ${open.join(', ')}`;
      return { inForce: false, healed: false, evidence };
    }
    if (life === null) return { inForce: true, healed: false, evidence: `${node.node}, ${killed.process}, is gone` };
    if (life.key === killed.key) {
      return { inForce: false, healed: false, evidence: `${node.node} is still running as ${killed.process}` };
    }
    return afterFault(`${node.node} restarted as ${life.process} and`, await becomesHealthy(node));
  }
}

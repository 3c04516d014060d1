import { waitUntil } from '#foundation';
import type { ActiveFault, Fault, ProbeResult } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import { doNotWait, type FaultyNode } from './faulty-node.ts';
import { combineObservations, type NodeFaultParts, type NodeObservation } from './node-fault.ts';

const stopped = 'T';
const stopTimeoutMs = 1_000;

/** Sends SIGSTOP to each node. The proof is the kernel's state and no response to `/health`. Healing sends SIGCONT. */
export class PauseFault implements ActiveFault {
  readonly fault: Fault;
  readonly #nodes: readonly FaultyNode[];
  readonly #readyTimeoutMs: number;
  readonly #paused = new Set<FaultyNode>();
  /** A node between two lives is kept down, as if it were paused at its first instruction. */
  readonly #postponed = new Set<FaultyNode>();

  constructor(parts: Omit<NodeFaultParts, 'clock'>) {
    this.fault = parts.fault;
    this.#nodes = parts.nodes;
    this.#readyTimeoutMs = parts.readyTimeoutMs;
  }

  async begin(): Promise<void> {
    await Promise.all(
      this.#nodes.map(async (node) => {
        if (node.comesBack === true) {
          this.#postponed.add(node);
          await node.postponeRestart?.(this);
        }
        if ((await node.life()) === null) return;
        this.#paused.add(node);
        await node.signal('SIGSTOP');
      }),
    );
    // Signals take a moment to arrive. The probe checks whether they did.
    await waitUntil(async () => (await this.#running()).every(({ state }) => state === stopped), {
      timeoutMs: stopTimeoutMs,
    });
    for (const node of this.#postponed) if ((await node.life()) !== null) await this.#release(node);
  }

  async probe(): Promise<ProbeResult> {
    return combineObservations(await Promise.all(this.#nodes.map((node) => this.#observe(node))));
  }

  async heal(signal: AbortSignal): Promise<void> {
    await Promise.all([...this.#paused].map(async (node) => node.signal('SIGCONT')));
    for (const node of this.#postponed) await this.#release(node);
    const running = (await this.#running()).map(({ node }) => node);
    await Promise.all(running.map((node) => node.ready(this.#readyTimeoutMs, signal)));
  }

  async #release(node: FaultyNode): Promise<void> {
    this.#postponed.delete(node);
    await node.upkeep?.release(this);
  }

  /** The paused nodes that have not ended, with their state. */
  async #running(): Promise<readonly Readonly<{ node: FaultyNode; state: string | null }>[]> {
    const seen = await Promise.all([...this.#paused].map(async (node) => ({ node, life: await node.life() })));
    return seen.flatMap(({ node, life }) => (life === null ? [] : [{ node, state: life.state }]));
  }

  async #observe(node: FaultyNode): Promise<NodeObservation> {
    const life = await node.life();
    if (life === null && this.#postponed.has(node))
      return { inForce: true, healed: false, evidence: `${node.node} is held before its restart` };
    if (life === null) return { inForce: false, healed: true, evidence: `${node.node} is not running` };
    if (life.state === stopped && this.#readyTimeoutMs === doNotWait) {
      return { inForce: true, healed: false, evidence: `${node.node}, ${life.process}, is in state ${stopped}` };
    }
    const isHealthy = life.state === stopped ? await node.isHealthy() : await becomesHealthy(node);
    // The kernel accepts connections for a paused program. The `ready` of a node without a port does not ask the node itself.
    const isPortless = node.role?.isPortless === true;
    const answers = isHealthy && !isPortless && node.hasOnlyConnected?.() !== true;
    const silence = isPortless ? 'has no port' : 'accepts connections';
    const health = answers ? 'is ready' : isHealthy ? silence : 'is not ready';
    return {
      inForce: life.state === stopped && !answers,
      healed: life.state !== null && life.state !== stopped && isHealthy,
      isUnready: life.state !== null && life.state !== stopped && !isHealthy,
      evidence: `${node.node}, ${life.process}, is in state ${life.state ?? 'unknown'} and ${health}`,
    };
  }
}

import { waitUntil } from '#foundation';
import type { StartOccasion } from '#interfaces';
import type { Node } from './node.ts';
import { Revival } from './revival.ts';

export type StartOrderOptions = Readonly<{ startsFirstAlone: boolean; timeoutMs: number }>;

/** Decides when each node of a cluster starts, and with which occasion. */
export class StartOrder {
  /** The nodes that start together at the beginning. Each group is ready before the next one starts. */
  readonly firstGroups: readonly (readonly Node[])[];
  readonly #nodes: readonly Node[];
  readonly #timeoutMs: number;
  /** The latest start after all nodes had died. */
  #revival: Revival | null = null;

  constructor(nodes: readonly Node[], { startsFirstAlone, timeoutMs }: StartOrderOptions) {
    this.firstGroups = startsFirstAlone ? [nodes.slice(0, 1), nodes.slice(1)] : [nodes];
    this.#nodes = nodes;
    this.#timeoutMs = timeoutMs;
  }

  /** The reason for starting `member` now. After all nodes have died, it may have to wait for the most up-to-date node. */
  async occasionOf(member: Node): Promise<StartOccasion> {
    const [nodes, timeoutMs] = [this.#nodes, this.#timeoutMs];
    if (!member.hasStarted) return this.firstGroups[1]?.includes(member) === true ? 'join' : 'first';
    if (this.#revival?.awaits(member.node) !== true) {
      if (nodes.some(({ isRunning }) => isRunning)) return 'restart';
      this.#revival = new Revival(nodes.filter(({ isStarting }) => isStarting).map(({ node }) => node));
    }
    const revival = this.#revival;
    const progress = (await member.driver.progress?.(timeoutMs)) ?? null;
    revival.tell(member.node, progress ?? 0);
    if (progress === null) return 'after-all-died';
    await waitUntil(() => revival.first !== null, { timeoutMs });
    const first = nodes.find(({ node }) => node === revival.first);
    if (first === member) return 'after-all-died';
    if (first !== undefined) await waitUntil(() => first.isHealthy(), { timeoutMs });
    return 'restart';
  }
}

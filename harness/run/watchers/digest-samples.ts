import type { Op } from '#checker';
import type { Cluster } from '#interfaces';

const askTimeoutMs = 500;
/** After this many successful operations, a healed node has had a chance to catch up. */
const successesAfterHeal = 5;

/**
 * Asks all nodes for their hashes at the same moment, when they are likely to have the same index. Besides the regular looks, it asks
 * soon after each heal, because a later snapshot or write may cover up a difference.
 */
export class DigestSamples {
  readonly #cluster: Pick<Cluster, 'nodes' | 'membership' | 'digest'>;
  /** A node that owes an answer is not asked again. */
  readonly #open = new Map<string, Promise<unknown>>();
  #successesLeft = 0;

  constructor(cluster: Pick<Cluster, 'nodes' | 'membership' | 'digest'>) {
    this.#cluster = cluster;
  }

  async look(): Promise<void> {
    const { nodes, membership } = this.#cluster;
    for (const node of [...(membership?.present ?? nodes)].filter((one) => !this.#open.has(one))) {
      const asked = this.#cluster.digest(node, askTimeoutMs).catch(() => null);
      this.#open.set(
        node,
        asked.then(() => this.#open.delete(node)),
      );
    }
    await Promise.all(this.#open.values());
  }

  take({ process, type, value, final }: Op): void {
    if (process === 'nemesis' && (value as Readonly<{ phase?: string }>).phase === 'heal')
      this.#successesLeft = successesAfterHeal;
    else if (type === 'ok' && final !== true && --this.#successesLeft === 0) void this.look();
  }
}

import type { ClusterNode } from '#interfaces';
import { RedisClient } from './redis-client.ts';
import { clientPort, ports, primaryName } from './sentinel.ts';

const askedAgainAfterMs = 500;

/**
 * Finds the primary through the sentinel of one node, as drivers do. So a client beside a primary that is cut off keeps using it, until its
 * sentinel learns of a new primary.
 */
export class PrimaryClient {
  readonly #at: ClusterNode;
  #sentinel: RedisClient | null = null;
  #primary: Readonly<{ address: string; client: RedisClient }> | null = null;
  #askedAtMs = Number.NEGATIVE_INFINITY;

  constructor(at: ClusterNode) {
    this.#at = at;
  }

  /** The address of the server that `primary` returned last. */
  get address(): string | undefined {
    return this.#primary?.address;
  }

  /** A connection to the server that the sentinel reports as the primary. @throws DefiniteFailure when there is none */
  async primary(): Promise<RedisClient> {
    const nowMs = performance.now();
    if (this.#primary?.client.isOpen === true && nowMs - this.#askedAtMs < askedAgainAfterMs)
      return this.#primary.client;
    if (this.#sentinel?.isOpen !== true)
      this.#sentinel = await RedisClient.connect(this.#at.address, clientPort(this.#at, 'sentinel'));
    const found = await this.#sentinel.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', primaryName);
    const [host = '', port = ''] = Array.isArray(found) ? found.map(String) : [];
    const address = `${host}:${port}`;
    if (this.#primary?.address !== address || !this.#primary.client.isOpen) {
      this.#primary?.client.close();
      this.#primary = null;
      this.#primary = { address, client: await RedisClient.connect(host, serverPort(this.#at, Number(port))) };
    }
    this.#askedAtMs = nowMs;
    return this.#primary.client;
  }

  close(): void {
    this.#sentinel?.close();
    this.#primary?.client.close();
  }
}

/** The port at which a client reaches the server that the sentinels know by `announced`. A partition of the nodes does not cut that way. */
export function serverPort({ port, cluster = [] }: ClusterNode, announced: number): number {
  if (port === undefined) return ports.server;
  return cluster.map(({ published }) => published?.[announced]).find((own) => own !== undefined) ?? announced;
}

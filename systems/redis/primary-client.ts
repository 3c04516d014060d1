import { RedisClient } from './redis-client.ts';
import { ports, primaryName } from './sentinel.ts';

const askedAgainAfterMs = 500;

/**
 * Finds the primary through the sentinel of one node, as drivers do. So a client beside a primary that is cut off keeps using it, until its
 * sentinel learns of a new primary.
 */
export class PrimaryClient {
  readonly #address: string;
  #sentinel: RedisClient | null = null;
  #primary: Readonly<{ host: string; client: RedisClient }> | null = null;
  #askedAtMs = Number.NEGATIVE_INFINITY;

  constructor(address: string) {
    this.#address = address;
  }

  /** A connection to the server that the sentinel reports as the primary. @throws DefiniteFailure when there is none */
  async primary(): Promise<RedisClient> {
    const nowMs = performance.now();
    if (this.#primary?.client.isOpen === true && nowMs - this.#askedAtMs < askedAgainAfterMs)
      return this.#primary.client;
    if (this.#sentinel?.isOpen !== true) this.#sentinel = await RedisClient.connect(this.#address, ports.sentinel);
    const found = await this.#sentinel.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', primaryName);
    const host = Array.isArray(found) ? String(found[0]) : '';
    if (this.#primary?.host !== host || !this.#primary.client.isOpen) {
      this.#primary?.client.close();
      this.#primary = null;
      this.#primary = { host, client: await RedisClient.connect(host, ports.server) };
    }
    this.#askedAtMs = nowMs;
    return this.#primary.client;
  }

  close(): void {
    this.#sentinel?.close();
    this.#primary?.client.close();
  }
}

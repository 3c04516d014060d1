import type { Attempt, Completion, Endpoint, NodeAddress } from '#interfaces';

export type FollowingEndpointParts = Readonly<{
  node: string;
  /** The node's current address. The host is empty while the node is down. */
  address(): NodeAddress;
  connect(at: NodeAddress): Endpoint;
  /** The prefix of this run's keys, because the containers may hold data from earlier runs. */
  keyPrefix: string;
}>;

/**
 * A client that follows its node to another address. It sends nothing while the node has no address, because the old one may belong to
 * another container by then.
 */
export class FollowingEndpoint implements Endpoint {
  readonly node: string;
  readonly #parts: FollowingEndpointParts;
  #current: Readonly<{ host: string; endpoint: Endpoint }> | null = null;

  constructor(parts: FollowingEndpointParts) {
    this.node = parts.node;
    this.#parts = parts;
  }

  /** While the node stays, it adds no turn of the event loop, which could change the order of simulated clients. */
  attempt(attempt: Attempt, timeoutMs: number): Promise<Completion> {
    const address = this.#parts.address();
    const { host } = address.client;
    if (this.#current !== null && this.#current.host !== host)
      return this[Symbol.asyncDispose]().then(() => this.attempt(attempt, timeoutMs));
    if (host === '') {
      const receipt = { node: null, isPassedOn: false, answers: [] };
      const error = `${this.node} is not running`;
      return Promise.resolve({
        kind: 'indefinite',
        error,
        errorKind: 'unsent',
        sent: false,
        refusedBy: 'node',
        receipt,
      });
    }
    this.#current ??= { host, endpoint: this.#parts.connect(address) };
    const { key } = attempt;
    const own = key === undefined ? attempt : { ...attempt, key: `${this.#parts.keyPrefix}${key}` };
    return this.#current.endpoint.attempt(own, timeoutMs);
  }

  [Symbol.asyncDispose](): Promise<void> {
    const { endpoint } = this.#current ?? {};
    this.#current = null;
    return Promise.resolve(endpoint?.[Symbol.asyncDispose]());
  }
}

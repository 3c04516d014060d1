import { localReadWorkload } from '#harness/run';
import type { Attempt, Completion, Endpoint, NodeAddress } from '#interfaces';

/** `others`: the other nodes that serve clients, at their latest addresses. */
export type PassingParts = Readonly<{ connect(at: NodeAddress): Endpoint; others(): readonly NodeAddress[] }>;

/**
 * Does for a user's own client what `notLeader` does for requests: a read that a follower has refused goes on to the other nodes. So does
 * a write that certainly had no effect, unless the follower serves reads. Its clients would then miss their own writes.
 */
export class PassingEndpoint implements Endpoint {
  readonly node: string;
  readonly #parts: PassingParts;
  readonly #home: Endpoint;
  /** By node and host. */
  readonly #others = new Map<string, Endpoint>();
  /** The place of the other node that is asked first. It stays at one that answers. */
  #turn = 0;
  #refusesReads = false;
  #isClosed = false;

  constructor(home: NodeAddress, parts: PassingParts) {
    this.node = home.node;
    this.#parts = parts;
    this.#home = parts.connect(home);
  }

  async attempt(attempt: Attempt, timeoutMs: number): Promise<Completion> {
    const untilMs = performance.now() + timeoutMs;
    const own = await this.#home.attempt(attempt, timeoutMs);
    if (attempt.workload === localReadWorkload) return own;
    if (attempt.isReadOnly === true) this.#refusesReads = isRefused(own);
    if (!isRefused(own) || !this.#refusesReads) return own;
    const others = this.#parts.others();
    const first = this.#turn % others.length;
    for (const at of [...others.slice(first), ...others.slice(0, first)]) {
      const leftMs = Math.floor(untilMs - performance.now());
      if (leftMs <= 0 || this.#isClosed) break;
      const ended = await this.#endpointAt(at).attempt(attempt, leftMs);
      const hasFailed = attempt.isReadOnly === true ? ended.kind !== 'ok' : ended.kind === 'indefinite' && !ended.sent;
      this.#turn = others.indexOf(at) + (hasFailed || isRefused(ended) || ended.kind === 'indefinite' ? 1 : 0);
      if (hasFailed || isRefused(ended)) continue;
      const { receipt, answeredBy = at.node } = ended;
      return { ...ended, answeredBy, ...(receipt !== undefined && { receipt: { ...receipt, isPassedOn: true } }) };
    }
    return own;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    await Promise.all([this.#home, ...this.#others.values()].map(async (one) => one[Symbol.asyncDispose]()));
  }

  #endpointAt(at: NodeAddress): Endpoint {
    const place = `${at.node} ${at.client.host}`;
    const endpoint = this.#others.get(place) ?? this.#parts.connect(at);
    this.#others.set(place, endpoint);
    return endpoint;
  }
}

function isRefused({ kind, errorKind }: Completion): boolean {
  return kind === 'rejected' && errorKind === 'not-leader';
}

import type { Attempt, Clock, Completion, Endpoint, PlannedOp } from '#interfaces';
import { accessOf, type PlannedAttempt } from '#workloads';

export type ProcessClientOptions = Readonly<{
  /** The client's name in the system; unique. */
  client: string;
  connect: (node: string) => Endpoint;
  clock: Clock;
}>;

/** The time between two connections of a client that looks for a node. */
const reconnectAfterMs = 20;

/** The part of an operation that every attempt sends. The client adds its current acknowledgements. */
type Request = Pick<Attempt, 'client' | 'sequence'> &
  Readonly<{ operation: Omit<Attempt, 'client' | 'sequence' | 'acknowledged'> }>;

/**
 * One logical client. It may have several operations open. A sequence number identifies an operation that is sent more than once.
 */
export class ProcessClient implements AsyncDisposable {
  readonly #options: ProcessClientOptions;
  readonly #endpoints = new Map<string, Endpoint>();
  /** The sequence numbers of the open operations, ascending. */
  readonly #open = new Set<number>();
  /** They end the waits of delayed attempts. */
  readonly #delayed = new Set<AbortController>();
  #sequence = 0;
  #isClosed = false;

  constructor(options: ProcessClientOptions) {
    this.#options = options;
  }

  /**
   * Makes the planned attempts and returns the first definite answer. After it, only an update with a receipt is sent again. Without a definite answer
   * the operation is indefinite, and `sent` if any attempt was sent. A rejection with a receipt only says that its own attempt had no
   * effect, so it counts when no other attempt can have one. `nextNode`: the node to try after a failed one, while
   * no node accepts the operation (default: none).
   */
  perform(
    op: PlannedOp,
    attempts: readonly PlannedAttempt[],
    timeoutMs: number,
    nextNode?: (failed: string) => string,
  ): Promise<Completion> {
    this.#sequence += 1;
    const operation = {
      f: op.f,
      ...(op.key !== undefined && { key: op.key }),
      value: op.value,
      ...(op.workload !== undefined && { workload: op.workload, isReadOnly: !accessOf(op).writes }),
    };
    const request: Request = { client: this.#options.client, sequence: this.#sequence, operation };
    this.#open.add(request.sequence);
    const end = (): void => void this.#open.delete(request.sequence);
    if (nextNode === undefined) return this.#attempt(request, attempts, timeoutMs, end);
    return this.#goOn(request, attempts, { nextNode, timeoutMs }).finally(end);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    for (const wait of this.#delayed) wait.abort();
    await Promise.all([...this.#endpoints.values()].map((endpoint) => endpoint[Symbol.asyncDispose]()));
  }

  /** Sends `request` to each node in sequence until one accepts it. The time limit covers the whole operation. */
  async #goOn(
    request: Request,
    attempts: readonly PlannedAttempt[],
    { nextNode, timeoutMs }: Readonly<{ nextNode: (failed: string) => string; timeoutMs: number }>,
  ): Promise<Completion> {
    const { clock } = this.#options;
    const untilNs = clock.nowNs() + timeoutMs * 1e6;
    let node = attempts[0]?.node ?? '';
    let completion = await this.#attempt(request, attempts, timeoutMs);
    while (completion.kind === 'indefinite' && !completion.sent && !this.#isClosed) {
      await clock.sleep(reconnectAfterMs);
      const leftMs = (untilNs - clock.nowNs()) / 1e6;
      if (leftMs <= 0) break;
      node = nextNode(node);
      completion = await this.#attempt(request, [{ node, afterMs: 0 }], leftMs);
    }
    return completion;
  }

  #attempt(
    request: Request,
    attempts: readonly PlannedAttempt[],
    timeoutMs: number,
    end?: () => void,
  ): Promise<Completion> {
    const answer = Promise.withResolvers<Completion>();
    // Only a delayed attempt needs a signal, and signals are expensive.
    const answered = attempts.some(({ afterMs }) => afterMs > 0) ? new AbortController() : undefined;
    const undecided: Completion[] = [];
    let sendsCopy = false;
    for (const planned of attempts) {
      this.#send(request, planned, timeoutMs, answered)
        .then((given) => {
          const completion = planned.node === attempts[0]?.node ? given : passedOn(given, planned.node);
          const { kind, receipt } = completion;
          // A copy right beside an update can hardly be seen. A later one undoes what came between, unless the system knows its id.
          if (kind === 'ok' && receipt !== undefined && request.operation.isReadOnly === false) sendsCopy = true;
          if (kind === 'ok' || (kind === 'rejected' && receipt === undefined)) answer.resolve(completion);
          else undecided.push(completion);
          if (kind === 'rejected' && receipt !== undefined) answered?.abort();
          if (undecided.length === attempts.length) answer.resolve(combined(undecided));
        })
        .catch(answer.reject);
    }
    return answer.promise.finally(() => {
      if (!sendsCopy) answered?.abort();
      end?.();
    });
  }

  async #send(
    request: Request,
    { node, afterMs }: PlannedAttempt,
    timeoutMs: number,
    answered: AbortController | undefined,
  ): Promise<Completion> {
    if (afterMs > 0 && answered !== undefined) {
      this.#delayed.add(answered);
      try {
        await this.#options.clock.sleep(afterMs, answered.signal);
      } catch {
        return { kind: 'indefinite', error: 'answered before it was sent again', sent: false };
      } finally {
        this.#delayed.delete(answered);
      }
    }
    const { client, sequence, operation } = request;
    const [acknowledged = sequence] = this.#open;
    return this.#endpoint(node).attempt({ client, sequence, acknowledged, ...operation }, timeoutMs - afterMs);
  }

  #endpoint(node: string): Endpoint {
    const known = this.#endpoints.get(node);
    if (known !== undefined) return known;
    const endpoint = this.#options.connect(node);
    this.#endpoints.set(node, endpoint);
    return endpoint;
  }
}

/** The completion of an attempt that went to `node` and not to the client's own, on purpose. */
function passedOn(completion: Completion, node: string): Completion {
  const { kind, receipt, answeredBy = node } = completion;
  return {
    ...completion,
    ...(kind === 'ok' && { answeredBy }),
    ...(receipt !== undefined && { receipt: { ...receipt, isPassedOn: true } }),
  };
}

/** Combines attempts that did not succeed: returns one that may have had an effect, else one that was rejected, if there is any. */
function combined(completions: readonly Completion[]): Completion {
  const sent = completions.find((completion) => completion.kind === 'indefinite' && completion.sent);
  const rejected = completions.find(({ kind }) => kind === 'rejected');
  return sent ?? rejected ?? completions[0] ?? { kind: 'indefinite', error: 'never sent', sent: false };
}

import type { Attempt, Completion, Endpoint } from '#ports';
import type { Session } from './definition.ts';

/** Opens the session of a client at its node. */
export type OpenSession = () => Promise<Session> | Session;

/** Connects the harness with the sessions of a definition. A session that failed or did not answer is replaced. */
export class SessionEndpoint implements Endpoint {
  readonly node: string;
  readonly #open: OpenSession;
  readonly #explain: (error: unknown) => string;
  #session: Session | null = null;

  /** `explain` formats errors. */
  constructor(node: string, open: OpenSession, explain: (error: unknown) => string = textOf) {
    this.node = node;
    this.#open = open;
    this.#explain = explain;
  }

  async attempt({ f, key, value }: Attempt, timeoutMs: number): Promise<Completion> {
    const untilMs = performance.now() + timeoutMs;
    let session: Session;
    try {
      session = this.#session ?? (await within(Promise.resolve().then(this.#open), timeoutMs, closeSession));
      this.#session = session;
    } catch (error) {
      return { kind: 'indefinite', error: `not connected: ${this.#explain(error)}`, sent: false };
    }
    try {
      // Definitions in JavaScript may return a value instead of a promise.
      const result = Promise.resolve(session.perform(f, value, key));
      const returned = await within(result, Math.max(1, untilMs - performance.now()));
      if (hasNoNumber(returned)) throw new Error('the client returned NaN, which is not a valid value');
      return { kind: 'ok', value: returned };
    } catch (error) {
      if (isNotConnected(error)) return { kind: 'indefinite', error: this.#explain(error), sent: false };
      if (isDefinite(error)) return { kind: 'rejected', error: this.#explain(error) };
      await this[Symbol.asyncDispose]();
      return isRead(f, value)
        ? { kind: 'rejected', error: this.#explain(error) }
        : { kind: 'indefinite', error: this.#explain(error), sent: true };
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const session = this.#session;
    this.#session = null;
    closeSession(session);
  }
}

/** Whether a value contains NaN. `Number` of an error message is NaN, which the history would store as null. */
function hasNoNumber(value: unknown): boolean {
  return Array.isArray(value) ? value.some(hasNoNumber) : Number.isNaN(value);
}

/** Does not wait: the server may be cut off. */
function closeSession(session: Session | null): void {
  Promise.resolve()
    .then(() => session?.close?.())
    .catch(() => undefined);
}

/** A read has no effect, regardless of its outcome. */
function isRead(f: string, value: unknown): boolean {
  if (f === 'read') return true;
  return (
    f === 'txn' && Array.isArray(value) && value.every((micro: unknown) => Array.isArray(micro) && micro[0] === 'r')
  );
}

/** Compares the name, because definitions may import another copy of the class. */
function isDefinite(error: unknown): boolean {
  return error instanceof Error && error.name === 'DefiniteFailure';
}

function isNotConnected(error: unknown): boolean {
  return isDefinite(error) && error instanceof Error && 'isSent' in error && error.isSent === false;
}

/** Formats an error on one line, with its cause, which `fetch` hides. */
export function textOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { cause } = error;
  const why = cause instanceof Error ? `: ${cause.message || ('code' in cause ? String(cause.code) : '')}` : '';
  return `${error.message}${why}`.replaceAll(/\s+/g, ' ').trim() || error.name;
}

/** @throws Error `timeout` when `promise` takes longer; a late result is passed to `late` */
export async function within<T>(
  promise: Promise<T>,
  timeoutMs: number,
  late: (value: T) => void = () => undefined,
): Promise<T> {
  const { promise: over, reject } = Promise.withResolvers<never>();
  let isOver = false;
  const timer = setTimeout(() => {
    isOver = true;
    reject(new Error('timeout'));
  }, timeoutMs);
  promise.then(
    (value) => {
      if (isOver) late(value);
    },
    () => undefined,
  );
  try {
    return await Promise.race([promise, over]);
  } finally {
    clearTimeout(timer);
  }
}

import { hiddenSecrets, type Secrets } from '#foundation';
import type { Attempt, Completion, Endpoint, Receipt } from '#ports';
import type { Session } from './definition.ts';
import { hiddenInValue } from './secrets.ts';

/** Opens the session of a client at its node. */
export type OpenSession<Opened extends Session> = () => Promise<Opened> | Opened;

export type EndpointOptions<Opened extends Session> = Readonly<{
  /** They are hidden in every answer and error (default: none). */
  secrets?: Secrets;
  /** The receipt for the latest operation of a session (default: there are none). */
  receiptOf?: (session: Opened) => Receipt;
}>;

/** The receipt of an attempt that reached no node. */
const unsent: Receipt = { node: null, isPassedOn: false, answers: [] };

/** Connects the harness with the sessions of a definition. A session that failed or did not answer is replaced. */
export class SessionEndpoint<Opened extends Session> implements Endpoint {
  readonly node: string;
  readonly #open: OpenSession<Opened>;
  readonly #secrets: Secrets;
  readonly #receiptOf: EndpointOptions<Opened>['receiptOf'];
  #session: Opened | null = null;

  constructor(node: string, open: OpenSession<Opened>, { secrets = {}, receiptOf }: EndpointOptions<Opened> = {}) {
    this.node = node;
    this.#open = open;
    this.#secrets = secrets;
    this.#receiptOf = receiptOf;
  }

  async attempt(attempt: Attempt, timeoutMs: number): Promise<Completion> {
    const untilMs = performance.now() + timeoutMs;
    let session: Opened;
    try {
      session = this.#session ?? (await within(Promise.resolve().then(this.#open), timeoutMs, closeSession));
      this.#session = session;
    } catch (error) {
      const failed = { kind: 'indefinite', error: `not connected: ${this.#explain(error)}`, sent: false } as const;
      return this.#receiptOf === undefined ? failed : { ...failed, receipt: unsent };
    }
    const completion = await this.#perform(session, attempt, untilMs);
    return this.#receiptOf === undefined ? completion : { ...completion, receipt: this.#receiptOf(session) };
  }

  async #perform(session: Session, { f, key, value, isCustom }: Attempt, untilMs: number): Promise<Completion> {
    try {
      // Definitions in JavaScript may return a value instead of a promise.
      const result = Promise.resolve(session.perform(f, value, key));
      const returned = await within(result, Math.max(1, untilMs - performance.now()));
      if (hasNoNumber(returned)) throw new Error('the client returned NaN, which is not a valid value');
      return { kind: 'ok', value: hiddenInValue(returned, this.#secrets) };
    } catch (error) {
      if (isNotConnected(error)) return { kind: 'indefinite', error: this.#explain(error), sent: false };
      if (isDefinite(error)) return { kind: 'rejected', error: this.#explain(error) };
      await this[Symbol.asyncDispose]();
      return isCustom !== true && isRead(f, value)
        ? { kind: 'rejected', error: this.#explain(error) }
        : { kind: 'indefinite', error: this.#explain(error), sent: true };
    }
  }

  #explain(error: unknown): string {
    return hiddenSecrets(textOf(error), this.#secrets);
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

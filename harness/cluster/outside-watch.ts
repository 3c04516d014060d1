import { hiddenSecrets, type Secrets, SystemClock, UsageError } from '#foundation';

/** A service has dialled `target`, which is `address:port` of another machine. */
export type OutsideDial = Readonly<{ service: string; target: string }>;

/** Shows the dials of services whose network the run has not made, and so cannot close. */
export type OutsideDials = Readonly<{ everyMs: number; find(): Promise<OutsideDial | undefined> }>;

/** Refuses a cluster as soon as one of its services is seen to dial another machine, because the test could write to a real server. */
export class OutsideWatch implements Disposable {
  readonly #dials: OutsideDials;
  readonly #secrets: Secrets;
  readonly #refusal = new AbortController();
  readonly #over = new AbortController();
  #looked: Promise<unknown> = Promise.resolve();

  constructor(dials: OutsideDials, secrets: Secrets = {}) {
    this.#dials = dials;
    this.#secrets = secrets;
    this.#repeat().catch(() => undefined); // it ends with the watch
  }

  /** Aborts with a UsageError. */
  get refused(): AbortSignal {
    return this.#refusal.signal;
  }

  /** Looks once more, after the look that is under way. @throws UsageError */
  async check(): Promise<void> {
    const look = this.#looked.then(() => this.#look());
    this.#looked = look.catch(() => undefined);
    await look;
    this.refused.throwIfAborted();
  }

  [Symbol.dispose](): void {
    this.#over.abort();
  }

  async #repeat(): Promise<void> {
    for (const clock = new SystemClock(); !this.refused.aborted; ) {
      await clock.sleep(this.#dials.everyMs, this.#over.signal);
      await this.check().catch(() => undefined); // a node may be between two lives
    }
  }

  async #look(): Promise<void> {
    const found = this.refused.aborted ? undefined : await this.#dials.find();
    if (found === undefined) return;
    const target = hiddenSecrets(found.target, this.#secrets);
    this.#refusal.abort(
      new UsageError(
        `${found.service} has dialled another machine, at ${target}, and a test must not write to a real server. Give it a server on this machine, or write "reachesOutside: true" in the definition.`,
      ),
    );
  }
}

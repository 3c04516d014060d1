import { hiddenSecrets, type Secrets, SystemClock, UsageError } from '#foundation';

/** A service has dialled `target`, which is `address:port` of another machine. */
export type OutsideDial = Readonly<{ service: string; target: string }>;

/** Shows the dials of services whose network the run has not made, and so cannot close. */
export type OutsideDials = Readonly<{
  everyMs: number;
  /** `isRoutine`: another look follows soon, so this one may go by cheap signs. */
  find(how: Readonly<{ isRoutine: boolean }>): Promise<OutsideDial | undefined>;
  /** Keeps the services from going on until the cluster is removed, because a step of its start may be repeated for long. */
  halt(): Promise<void>;
}>;

/** No trouble of the machine explains it, and no other try may follow. */
export class DialledOutside extends UsageError {}

/** The pause is this many times as long as a slow look, up to `pauseMsMax`, so that large tables do not take a processor from the nodes. */
const pauseFactor = 3;
const pauseMsMax = 1000;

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

  /** Aborts with a `DialledOutside`. */
  get refused(): AbortSignal {
    return this.#refusal.signal;
  }

  /** Looks once more, after the look that is under way. @throws DialledOutside */
  async check(isRoutine = false): Promise<void> {
    const look = this.#looked.then(() => this.#look(isRoutine));
    this.#looked = look.catch(() => undefined);
    await look;
    this.refused.throwIfAborted();
  }

  [Symbol.dispose](): void {
    this.#over.abort();
  }

  async #repeat(): Promise<void> {
    const clock = new SystemClock();
    for (let lookMs = 0; !this.refused.aborted; ) {
      await clock.sleep(Math.max(this.#dials.everyMs, Math.min(pauseMsMax, pauseFactor * lookMs)), this.#over.signal);
      const beganNs = clock.nowNs();
      await this.check(true).catch(() => undefined); // a node may be between two lives
      lookMs = (clock.nowNs() - beganNs) / 1e6;
    }
  }

  async #look(isRoutine: boolean): Promise<void> {
    const found = this.refused.aborted ? undefined : await this.#dials.find({ isRoutine });
    if (found === undefined) return;
    const target = hiddenSecrets(found.target, this.#secrets);
    this.#refusal.abort(
      new DialledOutside(
        `${found.service} has dialled another machine, at ${target}, and a test must not write to a real server. Give it a server on this machine, or write "reachesOutside: true" in the definition.`,
      ),
    );
    await this.#dials.halt().catch(() => undefined); // the removal of the cluster follows anyway
  }
}

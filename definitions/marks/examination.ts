import { errorMessage } from '#foundation';
import type { MarkState } from '#workloads';
import { type Entry, type Judge, type Ledger, OddAnswer, type Reader } from './ledger.ts';
import type { Application } from './line-sender.ts';

/** The pause between two looks for missing marks doubles, because a look may take one request for each. */
const pauseMs = { first: 1000, max: 8000 } as const;
/** Most rate limits count the requests of one minute. */
const limitedMsMax = 240_000;

/**
 * The final reads at one node. If a mark is missing, it tests what that means, waits for the marks that a queue may still deliver, and
 * tests again. That outlasts an operation, so it has a connection of its own, and meanwhile the state of such a mark is `not yet known`.
 */
export class Examination {
  readonly #ledger: Ledger;
  readonly #reader: Reader;
  readonly #node: string;
  /** The marks that are waited for, each with its state before the wait. */
  readonly #missing = new Map<Entry, MarkState>();
  readonly #arrived = new Set<Entry>();
  /** When a mark was first missed, or when the last missing one arrived. Null: none was missed. */
  #quietSinceMs: number | null = null;
  /** When a read first met a rate limit since the last one that gave a state. Null: none has. */
  #limitedSinceMs: number | null = null;
  #judge: Judge | null = null;
  #wait: 'none' | 'running' | 'over' = 'none';

  constructor(ledger: Ledger, reader: Reader, node: string) {
    this.#ledger = ledger;
    this.#reader = reader;
    this.#node = node;
  }

  /** A final read that keeps failing accuses its node, so only the failure of a server stays an error. */
  async stateOf(entry: Entry, application: Application, connect: () => Application): Promise<MarkState> {
    try {
      const state = await this.#read(entry, application, connect);
      if (state !== 'not yet known') this.#limitedSinceMs = null;
      return state;
    } catch (error) {
      if (!(error instanceof OddAnswer) || error.status >= 500) throw error;
      if (error.status !== 429) return { unsure: error.message };
      this.#limitedSinceMs ??= application.nowMs();
      return application.nowMs() - this.#limitedSinceMs < limitedMsMax ? 'not yet known' : { unsure: error.message };
    }
  }

  async #read(entry: Entry, application: Application, connect: () => Application): Promise<MarkState> {
    if (this.#arrived.has(entry)) return 'found';
    const [judge, isFinal, earlier] = [
      this.#judge,
      this.#ledger.hasDeadline || this.#wait === 'over',
      this.#missing.get(entry),
    ];
    if (judge === null) return (await this.#reader.find(entry, application, this.#node)) ?? this.#begin(connect);
    if (earlier !== undefined && !isFinal) return 'not yet known';
    const state = await judge(entry, application);
    if (judge !== this.#judge) return 'not yet known';
    // The wait or the new witnesses may have pushed out the evidence, but no look has shown the mark.
    if (isFinal) return state === 'out of sight' && isGone(earlier) ? this.#ledger.absent(entry, earlier) : state;
    if (!isGone(state) && typeof state !== 'object') return state;
    this.#missing.set(entry, state);
    if (this.#wait === 'none') inBackground(connect(), (own) => this.#awaitMissing(own));
    return 'not yet known';
  }

  #begin(connect: () => Application): MarkState {
    if (this.#quietSinceMs === null)
      inBackground(connect(), async (own) => {
        this.#quietSinceMs = own.nowMs();
        this.#judge = await this.#examine(own);
      });
    return 'not yet known';
  }

  /** Each arrival begins the wait anew, so a queue that drains slowly gets all the time that the final reads have. */
  async #awaitMissing(application: Application): Promise<void> {
    const { quietMs } = this.#ledger;
    this.#wait = 'running';
    const leftMs = (): number => (this.#quietSinceMs ?? 0) + quietMs - application.nowMs();
    for (let nextMs: number = pauseMs.first; leftMs() > 0; nextMs = Math.min(2 * nextMs, pauseMs.max)) {
      await application.sleep(Math.min(nextMs, leftMs()));
      // A look that fails proves nothing. The second test shows whether the read still works.
      const shown = await this.#reader.shown([...this.#missing.keys()], application).catch(() => []);
      for (const entry of shown) {
        this.#missing.delete(entry);
        this.#arrived.add(entry);
        this.#quietSinceMs = application.nowMs();
      }
      if (this.#missing.size === 0) {
        // The test has seen a queue that was behind, so any further missing mark needs a new one.
        [this.#wait, this.#judge, this.#quietSinceMs] = ['none', null, null];
        return;
      }
    }
    this.#judge = await this.#examine(application);
    this.#wait = 'over';
  }

  #examine(application: Application): Promise<Judge> {
    const withoutProof =
      (error: unknown): Judge =>
      async (entry, own) =>
        (await this.#reader.find(entry, own, this.#node)) ?? { unsure: errorMessage(error) };
    return this.#reader.examine(application).catch(withoutProof);
  }
}

/** Only the end of the run makes `task` fail, by aborting its pause. */
function inBackground(application: Application, task: (application: Application) => Promise<void>): void {
  void task(application)
    .catch(() => undefined)
    .finally(() => application.close());
}

function isGone(state: MarkState | undefined): state is 'gone' | 'gone with all older' {
  return state === 'gone' || state === 'gone with all older';
}

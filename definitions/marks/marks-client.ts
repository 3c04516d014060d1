import { errorMessage } from '#foundation';
import type { MarkState } from '#workloads';
import type { Session } from '../definition.ts';
import { ItemReader } from './item-reader.ts';
import { type Entry, type Ledger, OddAnswer, type Reader } from './ledger.ts';
import type { Application } from './line-sender.ts';
import { ListReader } from './list-reader.ts';
import { markText } from './markings.ts';

type Judge = Awaited<ReturnType<Reader['examine']>>;

const waitMs = 250;
/** The history gets only the newest marks of a long list. */
const recordedMax = 30;

/** Performs the operations of the workload `marks` in one run. */
export class MarksClient {
  readonly #ledger: Ledger;
  readonly #reader: Reader;
  readonly #byKey = new Map<string, Entry>();
  /** By node. Null: the examination has begun. It outlasts an operation, so it has a connection of its own. */
  readonly #judges = new Map<string, Judge | null>();

  constructor(ledger: Ledger) {
    const { absence } = ledger.proof;
    this.#ledger = ledger;
    this.#reader = absence === null ? new ListReader(ledger) : new ItemReader(ledger, absence);
  }

  session(node: string, connect: () => Application): Session {
    const application = connect();
    return {
      perform: async (f, _value, key) => {
        if (key === undefined) {
          const shown = (await this.#reader.glance(application)).toSorted((one, other) => one.serial - other.serial);
          return shown.flatMap((entry) => entry.key ?? []).slice(-recordedMax);
        }
        if (f === 'read') {
          const state = await this.#stateOf(key, application, { node, connect }).catch(stateAfter);
          if (state === 'not yet known') await application.sleep(waitMs);
          return state;
        }
        const entry = await this.#ledger.write(application, key);
        this.#byKey.set(key, entry);
        return markText(entry.serial);
      },
      close: () => application.close(),
    };
  }

  async #stateOf(
    key: string,
    application: Application,
    { node, connect }: Readonly<{ node: string; connect: () => Application }>,
  ): Promise<MarkState> {
    const entry = this.#byKey.get(key);
    if (entry === undefined) return 'unacknowledged';
    const judge = this.#judges.get(node);
    if (judge) return judge(entry, application);
    const state = await this.#reader.find(entry, application, node);
    if (state === null && !this.#judges.has(node)) void this.#examine(node, connect());
    return state ?? 'not yet known';
  }

  async #examine(node: string, application: Application): Promise<void> {
    this.#judges.set(node, null);
    const withoutProof =
      (error: unknown): Judge =>
      async (entry, own) =>
        (await this.#reader.find(entry, own, node)) ?? { unsure: errorMessage(error) };
    this.#judges.set(node, await this.#reader.examine(application).catch(withoutProof));
    application.close();
  }
}

/** A final read that keeps failing accuses its node, so only the failure of a server stays an error. */
function stateAfter(error: unknown): MarkState {
  if (!(error instanceof OddAnswer) || error.status >= 500) throw error;
  return error.status === 429 ? 'not yet known' : { unsure: error.message };
}

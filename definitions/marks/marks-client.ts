import type { Session } from '../definition.ts';
import { Examination } from './examination.ts';
import { ItemReader } from './item-reader.ts';
import { type Entry, type Ledger, type Reader } from './ledger.ts';
import type { Application } from './line-sender.ts';
import { ListReader } from './list-reader.ts';
import { markText } from './markings.ts';

const waitMs = 250;
/** The history gets only the newest marks of a long list. */
const recordedMax = 30;

/** Performs the operations of the workload `marks` in one run. */
export class MarksClient {
  readonly #ledger: Ledger;
  readonly #reader: Reader;
  readonly #byKey = new Map<string, Entry>();
  /** By node. */
  readonly #examinations = new Map<string, Examination>();

  constructor(ledger: Ledger) {
    const { absence } = ledger.proof;
    this.#ledger = ledger;
    this.#reader = absence === null ? new ListReader(ledger) : new ItemReader(ledger, absence);
  }

  session(node: string, connect: () => Application): Session {
    const application = connect();
    const examination = this.#examinations.get(node) ?? new Examination(this.#ledger, this.#reader, node);
    this.#examinations.set(node, examination);
    return {
      perform: async (f, _value, key) => {
        if (key === undefined) {
          const shown = (await this.#reader.glance(application)).toSorted((one, other) => one.serial - other.serial);
          return shown.flatMap((entry) => entry.key ?? []).slice(-recordedMax);
        }
        if (f === 'read') {
          const added = this.#byKey.get(key);
          if (added === undefined) return 'unacknowledged';
          const state = await examination.stateOf(added, application, connect);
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
}

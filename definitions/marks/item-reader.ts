import type { MarkState } from '#workloads';
import { formOf, marksOf } from './answer-forms.ts';
import type { Entry, Ledger, Reader } from './ledger.ts';
import type { Application } from './line-sender.ts';
import { type Absence, shows } from './prove-marks.ts';

/** Writes without an answer may take room in the store too, so up to this many more witnesses follow. */
const unansweredMax = 50;

/** Reads each mark with a request of its own. */
export class ItemReader implements Reader {
  readonly #ledger: Ledger;
  readonly #absence: Absence;

  constructor(ledger: Ledger, absence: Absence) {
    this.#ledger = ledger;
    this.#absence = absence;
  }

  async glance(application: Application): Promise<readonly Entry[]> {
    const dueMs = application.nowMs() - (this.#ledger.proof.lagMs ?? 0);
    const all = [...this.#ledger.entries.values()];
    const entry = all.findLast(({ acknowledgedMs }) => acknowledgedMs <= dueMs) ?? all[0];
    return entry !== undefined && (await this.#has(entry, application)) ? [entry] : [];
  }

  async find(entry: Entry, application: Application): Promise<MarkState | null> {
    return (await this.#has(entry, application)) ? 'found' : null;
  }

  async shown(entries: readonly Entry[], application: Application): Promise<readonly Entry[]> {
    const shown: Entry[] = [];
    for (const entry of entries) if (await this.#has(entry, application)) shown.push(entry);
    return shown;
  }

  /** A store may keep only its newest or youngest entries. Then new writes, or time, push out the oldest one that is left. */
  async examine(application: Application): ReturnType<Reader['examine']> {
    const ledger = this.#ledger;
    const has = (entry: Entry): Promise<boolean> => this.#has(entry, application);
    const all = [...ledger.entries.values()];
    const at = await oldestLeft(all, has);
    const [before, left] = [all[at - 1], all[at]];
    const unanswered = before && left ? Math.min(unansweredMax, Math.abs(left.serial - before.serial)) : 0;
    const witnesses = await ledger.writeWitnesses(application, has, unanswered);
    const [oldest, witness] = [left ?? witnesses[0], witnesses.at(-1)];
    await application.sleep(ledger.patienceMs);
    const dropsOld = oldest !== undefined && !(await has(oldest));
    return async (entry, own) => {
      if (await this.#has(entry, own)) return 'found';
      const isInGap = async (): Promise<boolean> =>
        left !== undefined && left.acknowledgedMs <= entry.sentMs && this.#has(left, own);
      if (witness === undefined || !(await this.#has(witness, own))) {
        // An older mark also proves that the read works. But without a deadline, a worker may only be late.
        const isOverdue = ledger.hasDeadline && !ledger.proof.isVague && (await isInGap());
        return isOverdue ? 'gone' : { unsure: 'new writes do not show either' };
      }
      if (dropsOld) return (await this.#hasOlder(entry, all, own)) ? ledger.absent(entry, 'gone') : 'out of sight';
      return ledger.absent(entry, (await isInGap()) ? 'gone' : 'gone with all older');
    };
  }

  async #hasOlder({ sentMs }: Entry, all: readonly Entry[], application: Application): Promise<boolean> {
    const older = all.findLast(({ acknowledgedMs }) => acknowledgedMs < sentMs);
    return older !== undefined && this.#has(older, application);
  }

  /** False needs an answer that says so. @throws OddAnswer for all others */
  async #has(entry: Entry, application: Application): Promise<boolean> {
    const ledger = this.#ledger;
    const request = ledger.proof.read.requestOf(entry);
    const answer = await application.send(request, 'read');
    if (shows(answer, entry.serial, this.#absence)) {
      ledger.see(entry);
      return true;
    }
    const { status } = answer;
    // The write that has got the same id may have had no answer.
    const isReused =
      entry.id !== '' &&
      marksOf(answer).some((mark) => mark !== entry.serial && (ledger.entries.get(mark) ?? entry).id === entry.id);
    const isAbsent = status === 404 || status === 410 || (status < 500 && formOf(answer) === this.#absence.form);
    if (!isAbsent && !isReused) throw ledger.errorOf(request, answer);
    entry.wasMissed = true;
    return false;
  }
}

/** The position of an entry that is still there, while the one before it is not. */
async function oldestLeft(all: readonly Entry[], has: (entry: Entry) => Promise<boolean>): Promise<number> {
  let [from, to] = [0, all.length];
  for (let at = 0; from < to; at = Math.floor((from + to) / 2)) {
    const entry = all[at];
    if (entry !== undefined && (await has(entry))) to = at;
    else from = at + 1;
  }
  return from;
}

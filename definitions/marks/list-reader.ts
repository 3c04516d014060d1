import type { MarkState } from '#workloads';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { marksOf } from './answer-forms.ts';
import type { PastedRequest } from './curl-line.ts';
import { FirstPages } from './first-pages.ts';
import type { Entry, Ledger, Reader } from './ledger.ts';
import type { Application } from './line-sender.ts';
import { type WholeList, wholeList } from './whole-list.ts';

const stoppedText =
  'the list shows no new writes any more, so they are not stored, or it is full and "read" has to use {mark} or {id}';
const passedText =
  'the list shows only its newest entries, and these may have come after it had moved on, so "read" has to use {mark} or {id}';

/** Reads the marks from a list, which may have pages or a cap. */
export class ListReader implements Reader {
  readonly #ledger: Ledger;
  readonly #request: PastedRequest;
  readonly #pages: FirstPages;
  /** The first page after all faults, by node. */
  readonly #finals = new Map<string, ReadonlySet<Entry>>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
    this.#request = ledger.proof.read.requestOf({ serial: 0, id: '' });
    this.#pages = new FirstPages(ledger.entries);
  }

  async glance(application: Application): Promise<readonly Entry[]> {
    const askedMs = application.nowMs();
    const marks = [...new Set(marksOf(await this.#get(this.#request.target, application)))];
    this.#pages.take({ marks, askedMs, answeredMs: application.nowMs() });
    return this.#seen(marks);
  }

  async find(entry: Entry, application: Application, node: string): Promise<MarkState | null> {
    const shown = this.#finals.get(node) ?? new Set(await this.glance(application));
    this.#finals.set(node, shown);
    return shown.has(entry) ? 'found' : null;
  }

  async shown(entries: readonly Entry[], application: Application): Promise<readonly Entry[]> {
    const { marks } = await this.#walk(application);
    return entries.filter(({ serial }) => marks.has(serial));
  }

  /** A list is complete if it takes more marks, and drops none for them or with time. */
  async examine(application: Application): ReturnType<Reader['examine']> {
    const ledger = this.#ledger;
    const before = await this.#walk(application);
    const lacked = [...ledger.entries.values()].filter(({ serial }) => !before.marks.has(serial));
    if (lacked.length === 0) return async () => 'found';
    for (const entry of lacked) entry.wasMissed = true;
    let after = before;
    const witnesses = await ledger.writeWitnesses(application, async ({ serial }) => {
      after = await this.#walk(application);
      return after.marks.has(serial);
    });
    if (lacked.every(({ serial }) => after.marks.has(serial))) return async () => 'found';
    await this.glance(application);
    const wanted = [...before.marks, ...witnesses.map(({ serial }) => serial)];
    const isComplete = (): boolean =>
      before.isSteady && after.isSteady && wanted.every((mark) => after.marks.has(mark));
    if (isComplete() || lacked.some((entry) => this.#pages.lossOf(entry) !== null)) {
      await application.sleep(ledger.patienceMs);
      after = await this.#walk(application);
    }
    const hasAll = isComplete();
    const oldest = [...ledger.entries.values()].find(({ serial }) => after.marks.has(serial));
    // A list that has stopped taking marks may be full, but its application may also have stopped storing them.
    const hasStopped = !witnesses.some(({ wasSeen }) => wasSeen);
    const hasLostSeen = lacked.some((entry) => entry.wasSeen && this.#pages.lossOf(entry) !== null);
    return async (entry) => {
      if (before.marks.has(entry.serial) || after.marks.has(entry.serial)) return 'found';
      if (oldest === undefined) return { unsure: 'new writes do not show either' };
      const ofOldest = this.#pages.dropsOld ? null : 'gone with all older';
      const loss = hasAll ? (oldest.acknowledgedMs <= entry.sentMs ? 'gone' : ofOldest) : this.#pages.lossOf(entry);
      // A list that is sorted by the time of the write never shows a mark that arrives after its place has left the page.
      const mayBeHidden = !hasAll && !hasLostSeen && !ledger.proof.isVague && oldest.acknowledgedMs > entry.sentMs;
      if (loss !== null && mayBeHidden) return { unsure: passedText };
      if (loss !== null) return ledger.absent(entry, loss);
      return hasStopped && !entry.wasSeen ? { unsure: stoppedText } : 'out of sight';
    };
  }

  async #walk(application: Application): Promise<WholeList> {
    const list = await wholeList(this.#request.target, (target) => this.#get(target, application));
    for (const entry of this.#seen([...list.marks])) this.#pages.see(entry);
    return list;
  }

  #seen(marks: readonly number[]): readonly Entry[] {
    const entries = marks.flatMap((mark) => this.#ledger.entries.get(mark) ?? []);
    for (const entry of entries) this.#ledger.see(entry);
    return entries;
  }

  /** An empty list, and the page after the last one, may have status 404. */
  async #get(target: string, application: Application): Promise<HttpAnswer> {
    const answer = await application.send({ ...this.#request, target }, 'read');
    if (answer.status < 300 || answer.status === 404) return answer;
    throw this.#ledger.errorOf(this.#request, answer);
  }
}

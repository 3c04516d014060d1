import type { MarkState } from '#workloads';
import type { YamlDefinition } from '../schema/key-types.ts';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { leavesOf, writeTraits } from './answer-forms.ts';
import type { PastedRequest } from './curl-line.ts';
import type { Application } from './line-sender.ts';
import { marked } from './markings.ts';
import type { Written } from './possible-reads.ts';
import { answerText, type Proof, type Quote } from './prove-marks.ts';

/** An acknowledged write. `key` null: it belongs to no operation. */
export type Entry = Written &
  Readonly<{ key: string | null; sentMs: number; acknowledgedMs: number }> & { wasSeen: boolean; wasMissed: boolean };

/** How the marks of a ledger are read. */
export interface Reader {
  /** One request, while the faults go on. Returns the marks that it shows. */
  glance(application: Application): Promise<readonly Entry[]>;
  /** The state of a mark after all faults, as far as a plain read tells it; null: it does not show the mark. */
  find(entry: Entry, application: Application, node: string): Promise<MarkState | null>;
  /** Those of `entries` that the application shows now. */
  shown(entries: readonly Entry[], application: Application): Promise<readonly Entry[]>;
  /** Tests with new writes what the absence of a mark means. That takes some seconds. */
  examine(application: Application): Promise<Judge>;
}

/** Tells the state of a mark after such a test. */
export type Judge = (entry: Entry, application: Application) => Promise<MarkState>;

/** The times that a definition states. */
export type StatedTimes = Pick<YamlDefinition, 'agreeSeconds' | 'recoverySeconds' | 'startSeconds'>;

/** An answer that is not like those without faults. */
export class OddAnswer extends Error {
  readonly status: number;

  constructor(message: string, status: number) {
    super(message);
    this.status = status;
  }
}

/** More than the writes that overtake each other, and no multiple of the size of a page. */
const witnessCount = 13;
const patienceMsMin = 8000;
const pollMs = 500;
/** Common queues deliver a message again 30 to 90 seconds after its worker has died. */
const redeliverySeconds = 90;
/** A worker may take `startSeconds` to start, although its node is ready. */
const afterStartSeconds = 30;

/** The marks of one run. All its clients share it. */
export class Ledger {
  readonly proof: Proof;
  /** By serial number, in the order of their acknowledgements. */
  readonly entries: Map<number, Entry> = new Map();
  readonly #write: PastedRequest;
  readonly #quote: Quote;
  /** Whether the run has waited for the time within which the system promises to show a write. */
  readonly hasDeadline: boolean;
  /** Without such a time, a mark is given up when no missing one has arrived for this long. */
  readonly quietMs: number;
  #serial: number;
  #lags: boolean;

  constructor(
    proof: Proof,
    { write, quote, times, nowMs }: Readonly<{ write: PastedRequest; quote: Quote; times: StatedTimes; nowMs: number }>,
  ) {
    this.proof = proof;
    this.#write = write;
    this.#quote = quote;
    const { agreeSeconds, recoverySeconds = 0, startSeconds = 0 } = times;
    this.hasDeadline = agreeSeconds !== undefined;
    const slowSeconds = Math.max(redeliverySeconds, recoverySeconds, startSeconds + afterStartSeconds);
    this.quietMs = slowSeconds * 1000;
    this.#serial = proof.written.at(-1)?.serial ?? 0;
    this.#lags = proof.lagMs !== null;
    for (const one of proof.written)
      this.entries.set(one.serial, {
        ...one,
        key: null,
        sentMs: nowMs,
        acknowledgedMs: nowMs,
        wasSeen: true,
        wasMissed: false,
      });
  }

  /** The time for which a test waits for its witnesses, and then for old marks to expire. */
  get patienceMs(): number {
    return patienceMsMin + (this.proof.lagMs ?? 0);
  }

  /** Writes a new mark. @throws Error unless the answer is like those of the proof */
  async write(application: Application, key: string | null): Promise<Entry> {
    const { marking, traits, read } = this.proof;
    const [serial, sentMs] = [++this.#serial, application.nowMs()];
    const answer = await application.send(marked(this.#write, marking, serial), 'write');
    const own = writeTraits(answer, serial);
    const id = read.leaf === undefined ? '' : leavesOf(answer).get(read.leaf);
    if (answer.status > 303 || id === undefined || id === 'null' || !traits.every((trait) => own.includes(trait)))
      throw this.errorOf(this.#write, answer);
    const entry = { serial, id, key, sentMs, acknowledgedMs: application.nowMs(), wasSeen: false, wasMissed: false };
    this.entries.set(serial, entry);
    return entry;
  }

  /** Writes new marks, and waits until the last one shows. That proves that the login, the route and the read still work. */
  async writeWitnesses(
    application: Application,
    isShown: (entry: Entry) => Promise<boolean>,
    more = 0,
  ): Promise<readonly Entry[]> {
    const untilMs = application.nowMs() + this.patienceMs;
    const witnesses: Entry[] = [];
    while (witnesses.length < witnessCount + more) {
      try {
        witnesses.push(await this.write(application, null));
      } catch (error) {
        if (application.nowMs() >= untilMs) throw error;
        await application.sleep(pollMs);
      }
    }
    for (const last of witnesses.slice(-1))
      while (!(await isShown(last)) && application.nowMs() < untilMs) await application.sleep(pollMs);
    return witnesses;
  }

  see(entry: Entry): void {
    this.#lags ||= entry.wasMissed && !entry.wasSeen;
    entry.wasSeen = true;
  }

  /** The state of a mark that the application certainly does not show. */
  absent({ wasSeen }: Entry, state: 'gone' | 'gone with all older'): MarkState {
    if (wasSeen) return state;
    if (this.proof.isVague) return 'unacknowledged';
    if (!this.#lags || this.hasDeadline) return state;
    return {
      unsure: 'writes show only later, and these may still come; say how long that may take with "agreeSeconds"',
    };
  }

  errorOf(request: PastedRequest, answer: HttpAnswer): OddAnswer {
    return new OddAnswer(answerText(request, answer, this.#quote), answer.status);
  }
}

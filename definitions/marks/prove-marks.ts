import { errorMessage, UsageError } from '#foundation';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { formOf, isVague, leavesOf, marksOf, writeTraits } from './answer-forms.ts';
import { type PastedRequest, pathOf } from './curl-line.ts';
import type { Application } from './line-sender.ts';
import { type Marking, marked, markings } from './markings.ts';
import { type Lines, type PossibleRead, possibleReads, type Written } from './possible-reads.ts';
import { wholeList } from './whole-list.ts';

/** How an application without faults takes marks, and how it shows them. */
export type Proof = Readonly<{
  marking: Marking;
  read: PossibleRead;
  /** The answer for a mark that was never written. Null: the read is a list. */
  absence: Absence | null;
  /** The `writeTraits` of an acknowledgement. */
  traits: readonly string[];
  /** Whether an error might have these traits too. */
  isVague: boolean;
  /** The longest time until a mark showed. Null: each showed at once. */
  lagMs: number | null;
  /** The oldest comes first. */
  written: readonly Written[];
}>;

/** `echoes`: how often the answer repeats the mark of the request, as a page of search results does. */
export type Absence = Readonly<{ form: string; echoes: number }>;

/** The beginning of an answer, without secrets. */
export type Quote = (text: string) => string;

type Sample = Readonly<{ serial: number; answer: HttpAnswer }>;
type Trial = Readonly<{ marking: Marking; samples: readonly Sample[] }>;
type Found = Pick<Proof, 'read' | 'absence'>;

const together = 3;
/** An application may still be starting, a worker may look for jobs rarely, and a cache may last for a minute. */
const patienceMs = { start: 30_000, read: 65_000, total: 240_000 } as const;
const unusedSerial = 9_999_999;

/** Finds a way to mark the write and a read, such that several marks come back together. @throws UsageError with the rest of a sentence */
export function proveMarks(lines: Lines, application: Application, quote: Quote): Promise<Proof> {
  return new Prover(lines, application, quote).prove();
}

/** Whether the answer to the read of one mark has that mark. */
export function shows(answer: HttpAnswer, serial: number, { echoes }: Absence): boolean {
  return marksOf(answer).filter((mark) => mark === serial).length > echoes;
}

export function answerText({ method, target }: PastedRequest, answer: HttpAnswer, quote: Quote): string {
  const { location } = answer.headers;
  const text = quote(answer.status >= 300 && typeof location === 'string' ? pathOf(location) : answer.body);
  return `${method} ${pathOf(target)} was answered with ${answer.status}${text === '' ? '' : `: ${text}`}`;
}

class Prover {
  readonly #lines: Lines;
  readonly #application: Application;
  readonly #quote: Quote;
  readonly #endMs: number;
  #serial = 0;
  /** The writes that were not taken, in the latest pass. Status 0: there was no answer. */
  #refusals: Readonly<{ status: number; text: string }>[] = [];
  #lastRead = '';
  #overwrites = false;

  constructor(lines: Lines, application: Application, quote: Quote) {
    this.#lines = lines;
    this.#application = application;
    this.#quote = quote;
    this.#endMs = application.nowMs() + patienceMs.total;
  }

  async prove(): Promise<Proof> {
    const trials: Trial[] = [];
    const quick = await this.#repeat(patienceMs.start, async () => {
      const proof = await this.#tryMarkings(trials);
      const [{ status } = { status: 0 }] = this.#refusals;
      // A proxy may answer 404 until it knows its application.
      return proof ?? (trials.length === 0 && (status === 0 || status === 404 || status >= 500) ? null : 'none');
    });
    if (quick !== null && quick !== 'none') return quick;
    if (trials.length === 0) throw this.#refusal();
    const late = await this.#repeat(this.#overwrites ? 0 : patienceMs.read, async () => {
      for (const trial of trials) {
        const proof = await this.#complete(trial, true);
        if (proof !== null) return proof;
      }
      return null;
    });
    // A page that asks for patience may have answered the first writes.
    const proof = late ?? (await this.#tryMarkings([]));
    if (proof !== null) return proof;
    throw this.#unread(trials[0]?.samples[0]?.answer);
  }

  /** Adds the writes that were taken to `trials`. */
  async #tryMarkings(trials: Trial[]): Promise<Proof | null> {
    this.#refusals = [];
    for (const marking of markings(this.#lines.write)) {
      const trial = await this.#write(marking, together);
      if (trial !== null) trials.push(trial);
      const proof = trial && (await this.#complete(trial, false));
      if (proof !== null) return proof;
    }
    return null;
  }

  /** Two more marks are read at once after their writes, which shows a queue or a cache. */
  async #complete({ marking, samples: first }: Trial, isLate: boolean): Promise<Proof | null> {
    const found = await this.#findRead({ marking, samples: first });
    if (found === null) return null;
    const samples = [...first];
    let lagMs = isLate || first.some(({ answer }) => answer.status === 202) ? 0 : null;
    while (samples.length < together + 2) {
      const next = await this.#write(marking, 1);
      if (next === null) throw this.#refusal();
      samples.push(...next.samples);
      const startMs = this.#application.nowMs();
      // A read may also remove what it shows, so the mark before is read again.
      const isShown = async (): Promise<true | null> =>
        (await this.#shown(found, samples.slice(-2).toReversed())).length === 2 || null;
      if (await isShown()) continue;
      if ((await this.#repeat(patienceMs.read, isShown)) === null) return null;
      lagMs = Math.max(lagMs ?? 0, this.#application.nowMs() - startMs);
    }
    const traits = samples
      .map(({ answer, serial }) => writeTraits(answer, serial))
      .reduce((common, own) => common.filter((trait) => own.includes(trait)));
    return {
      ...found,
      marking,
      lagMs,
      traits,
      isVague: samples.some(({ answer }) => isVague(answer, traits, found.read.leaf)),
      written: samples.map((sample) => writtenOf(sample, found.read)),
    };
  }

  async #findRead({ marking, samples }: Trial): Promise<Found | null> {
    const tried = new Set<string>();
    for (const read of possibleReads(
      this.#lines,
      marking,
      samples.map(({ answer }) => answer),
    )) {
      const written = samples.map((sample) => writtenOf(sample, read));
      const requests = written.map(read.requestOf).map(({ target, body }) => `${target} ${body}`);
      if (tried.has(requests.join())) continue;
      tried.add(requests.join());
      let absence: Absence | null = null;
      if (new Set(requests).size > 1) {
        const answer = await this.#read(read.requestOf({ serial: unusedSerial, id: unusedId(written[0]?.id ?? '') }));
        // A server that ignores the mark in the request answers with a list.
        if (answer.status === 0 || marksOf(answer).some((mark) => mark !== unusedSerial)) continue;
        absence = { form: formOf(answer), echoes: marksOf(answer).length };
      }
      const shown = await this.#shown({ read, absence }, samples);
      if (shown.length === samples.length) return { read, absence };
      this.#overwrites ||= absence === null && shown.length === 1 && shown[0] === samples.at(-1);
    }
    return null;
  }

  async #shown({ read, absence }: Found, samples: readonly Sample[]): Promise<readonly Sample[]> {
    if (absence === null) {
      const list = read.requestOf({ serial: this.#serial, id: '' });
      const { marks } = await wholeList(list.target, (target) => this.#read({ ...list, target }));
      return samples.filter(({ serial }) => marks.has(serial));
    }
    for (const [at, sample] of samples.entries())
      if (!shows(await this.#read(read.requestOf(writtenOf(sample, read))), sample.serial, absence))
        return samples.slice(0, at);
    return samples;
  }

  async #write(marking: Marking, count: number): Promise<Trial | null> {
    const { write } = this.#lines;
    const samples: Sample[] = [];
    while (samples.length < count) {
      const serial = ++this.#serial;
      const answer = await this.#send(marked(write, marking, serial), 'write');
      if (answer.status === 0 || answer.status > 303) {
        this.#refusals.push({ status: answer.status, text: this.#textOf(write, answer) });
        return null;
      }
      samples.push({ serial, answer });
    }
    return { marking, samples };
  }

  async #read(request: PastedRequest): Promise<HttpAnswer> {
    const answer = await this.#send(request, 'read');
    this.#lastRead = this.#textOf(request, answer);
    return answer;
  }

  /** It waits for the end of a rate limit. An error becomes an answer with status 0. */
  async #send(request: PastedRequest, kind: 'read' | 'write'): Promise<HttpAnswer> {
    let answer: HttpAnswer = { status: 0, headers: {}, body: 'the time for the first writes and reads is up' };
    if (this.#application.nowMs() > this.#endMs) return answer;
    await this.#repeat(patienceMs.read, async () => {
      answer = await this.#application
        .send(request, kind)
        .catch((error: unknown) => ({ status: 0, headers: {}, body: errorMessage(error) }));
      return answer.status === 429 ? null : answer;
    });
    return answer;
  }

  /** The first result that is not null. The pauses double. */
  async #repeat<Result>(forMs: number, attempt: () => Promise<Result | null>): Promise<Result | null> {
    const untilMs = Math.min(this.#endMs, this.#application.nowMs() + forMs);
    for (let pauseMs = 250; ; pauseMs *= 2) {
      const result = await attempt();
      const leftMs = untilMs - this.#application.nowMs();
      if (result !== null || leftMs <= 0) return result;
      await this.#application.sleep(Math.min(pauseMs, leftMs));
    }
  }

  #textOf(request: PastedRequest, answer: HttpAnswer): string {
    return answer.status === 0 ? answer.body : answerText(request, answer, this.#quote);
  }

  #refusal(): UsageError {
    const { status = 0, text = '' } = this.#refusals[0] ?? {};
    const remedy = [401, 403].includes(status)
      ? 'Each run starts with new volumes, so use a login that the stack creates itself, or create it in "prepare".'
      : 'Correct the line, or write {mark} into each value that may be any text or has to be unique.';
    return new UsageError(`the write fails without any fault (${text}). ${remedy}`);
  }

  #unread(answer: HttpAnswer | undefined): UsageError {
    const { write, read } = this.#lines;
    if (this.#overwrites)
      return new UsageError(
        'each write replaces the one before, so a loss cannot be seen. Paste a write that adds something, or write {mark} into its key.',
      );
    const remedy =
      read === null
        ? 'If that is a success, add a curl line that shows the data, as "read" here or with "systems new --read".'
        : 'Correct "read", which may use {mark} and {id}.';
    const seen = [answer && this.#textOf(write, answer), read && this.#lastRead].filter(Boolean).join('; ');
    return new UsageError(`no read shows what was written (${seen}). ${remedy}`);
  }
}

function writtenOf({ serial, answer }: Sample, { leaf = '' }: PossibleRead): Written {
  return { serial, id: leavesOf(answer).get(leaf) ?? '' };
}

/** An id of the same form that no write of a run gets. */
function unusedId(id: string): string {
  if (/zq\d+x/.test(id)) return id.replaceAll(/(?<=zq)\d+(?=x)/g, String(unusedSerial));
  return id.replace(/[a-z\d]+(?=(?:\/|\.[a-z]+)?$)/i, (last) =>
    /^\d{1,7}$/.test(last) ? String(unusedSerial) : last.replace(/.{1,6}$/, (end) => '9'.repeat(end.length)),
  );
}

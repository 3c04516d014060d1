import { hiddenSecrets } from '#foundation';
import type { CountedExchange } from '#interfaces';
import type { Host } from '../machine/host.ts';
import { postgres, RunStatements } from './protocols/postgres.ts';
import { isRedisReply } from './protocols/redis.ts';
import { inlineName, requestName } from './request-name.ts';
import { requestWords } from './request-words.ts';

const keptBytes = 1024;
/** A request of at most this size, such as COMMIT, says little without the one before it. */
const shortBytes = 16;
/** Ids in a path may make each request a new kind. Beyond this number on one link, they count without their words. */
const kindsMax = 64;

/** `statement`: the one of PostgreSQL that it runs. */
type Answered = Readonly<{ bytes: Buffer; statement: string | null }>;

/** The requests and answers on one connection between two nodes. What the callee sends first after a request is taken for its answer. */
export class Conversation {
  readonly #caller: Host;
  readonly #callee: Host;
  #request: Buffer | null = null;
  #statement: string | null = null;
  /** Null: the protocol is not that of PostgreSQL. */
  #statements: RunStatements | null = null;
  #earlier: Answered | null = null;
  #syncsBefore = 0;
  /** Whether the caller has sent anything. */
  hasRequest = false;

  constructor(caller: Host, callee: Host) {
    this.#caller = caller;
    this.#callee = callee;
  }

  get isUnanswered(): boolean {
    return this.#request !== null;
  }

  /** Returns whether the controller was told of an answer. `hasReadAll`: no data is on its way to the sender. */
  noteData(sender: Host, data: Buffer, hasReadAll: boolean): boolean {
    if (sender === this.#caller) this.#noteRequest(data);
    if (sender === this.#caller || this.#request === null || !hasReadAll) return false;
    this.#noteAnswer({ bytes: this.#request, statement: this.#statement }, data);
    return sender.world.control.wanted.has('answer');
  }

  #noteRequest(data: Buffer): void {
    if (!this.hasRequest && postgres.isOpenedBy(data, Buffer.alloc(0))) this.#statements = new RunStatements();
    const statement = this.#statements?.take(data) ?? null;
    this.#statement ??= statement;
    this.hasRequest = true;
    if (this.#request === null) [this.#request, this.#syncsBefore] = [data, this.#callee.syncs];
    else if (this.#request.length < keptBytes)
      this.#request = Buffer.concat([this.#request, data.subarray(0, keptBytes)]);
  }

  #noteAnswer(request: Answered, answer: Buffer): void {
    const {
      control,
      exchanges,
      request: { secrets },
    } = this.#caller.world;
    const isShort = request.bytes.length <= shortBytes;
    const earlier = isShort ? this.#earlier : null;
    [this.#request, this.#statement, this.#earlier] = [null, null, isShort ? null : request];
    if (exchanges === null && !control.wanted.has('answer')) return;
    const both = (wordsOf: (one: Answered) => string): string =>
      [earlier && wordsOf(earlier), wordsOf(request)].filter(Boolean).join(' then ');
    const textOf = ({ bytes, statement }: Answered): string =>
      hiddenSecrets(statement ?? bytes.toString('latin1', 0, keptBytes), secrets);
    const inline = isRedisReply(answer) ? inlineName(textOf(request)) : '';
    const words = inline || both((one) => requestName(textOf(one)));
    const [caller, callee] = [this.#caller.name, this.#callee.name];
    exchanges?.add({ caller, callee, words, count: 1, synced: Number(this.#callee.syncs > this.#syncsBefore) });
    if (!control.wanted.has('answer')) return;
    const firstWords = both(({ bytes }) => requestWords(bytes, secrets).join(' '));
    control.send({ kind: 'answer', node: caller, callee, words, firstWords });
  }
}

/** Counts the kinds of requests between the nodes of a run. */
export class Exchanges {
  readonly #byLink = new Map<string, Map<string, CountedExchange>>();

  get all(): readonly CountedExchange[] {
    return [...this.#byLink.values()].flatMap((kinds) => [...kinds.values()]);
  }

  add(one: CountedExchange): void {
    const link = `${one.caller}>${one.callee}`;
    const kinds = this.#byLink.get(link) ?? new Map<string, CountedExchange>();
    const words = kinds.has(one.words) || kinds.size < kindsMax ? one.words : '';
    const { count = 0, synced = 0 } = kinds.get(words) ?? {};
    this.#byLink.set(link, kinds.set(words, { ...one, words, count: count + one.count, synced: synced + one.synced }));
  }
}

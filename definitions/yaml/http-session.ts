import { countAsGiven, type ExactCount } from '#checker';
import { errorMessage, type Secrets } from '#foundation';
import type { ClusterNode, SentRequest } from '#interfaces';
import { isSceneKey } from '#workloads';
import { errorKindOf, withKind } from '../clients/error-kind.ts';
import { newRequestId } from '../clients/request-id.ts';
import type { Exchange, WitnessedSession } from '../clients/witnessed-session.ts';
import { DefiniteFailure, type Settings } from '../definition.ts';
import { excerpt } from '../nodes/secrets.ts';
import {
  type AnswerPart,
  filledFields,
  type HttpAnswer,
  literalIn,
  textIn,
  valueIn,
  wholeBody,
} from './answer-part.ts';
import { givenValues } from './drawn-values.ts';
import { isOfFollower } from './follower-answer.ts';
import type { HttpLeases, LeaseRequests } from './http-leases.ts';
import { type HttpLog, performOnLog } from './http-log.ts';
import type { HttpRoutes } from './http-routes.ts';
import { type HttpRules, HttpSender, RedirectedAway, type RequestKind } from './http-sender.ts';
import { isMissing, missingAdvice, wordingOf } from './missing-answer.ts';
import { ReadVersions } from './read-versions.ts';
import { contentType, type RequestLine } from './request-line.ts';
import { filled, type Placeholders } from './template.ts';
import type { VersionedCas, VersionedWrite } from './versioned-write.ts';

/** The requests of a register, and how their answers are read. */
export type HttpRequests = Readonly<{
  /** A request that succeeds when a node serves clients; null: a read is used. */
  ready: RequestLine | null;
  read: RequestLine;
  write: RequestLine;
  /** Null: the system has no request of its own for it. */
  cas: RequestLine | null;
  /** The location of the version in a read response, if `write` or `cas` sends it. */
  version: AnswerPart | null;
  /** Null or absent: a write sends no version. */
  versioned?: VersionedWrite | null;
  /** Null or absent: `cas` sends no version. */
  versionedCas?: VersionedCas | null;
  /** The part of answers with a revision; null or absent: there is none. */
  revision?: AnswerPart | null;
  /** Present in the sessions of the key `operations`, by name. */
  operations?: ReadonlyMap<string, OwnRequest>;
  /** Null or absent: the system has no logs. */
  log?: HttpLog | null;
  /** Present in the sessions of the workload `leases`, whose `read` is not that of a register. */
  leases?: HttpLeases | null;
}>;

type OwnRequest = Readonly<{ line: RequestLine; isRead: boolean; statusBelow?: number | undefined }>;

type Swap = Readonly<{ key: string; requestId: string; from: unknown; to: unknown }>;

/** The value of a key, and its version if it has one. */
type Versioned = Readonly<{ value: unknown; version: string | null }>;

/** What the sessions of a run share. */
export type HttpCluster = {
  readonly routes: HttpRoutes;
  /** The `readTraits` before any fault; null: not known yet. */
  usualTraits: ReadonlySet<string> | null;
  /** Whether the refusal of an old version counts as an unknown outcome, so that clients send none on purpose (default: false). */
  refusesUnclearly?: boolean;
  /** Whether no request creates a key only if it is missing, so that no `cas` may expect null (default: false). */
  lacksCreate?: boolean;
};

export type HttpSessionParts = Readonly<{
  register: HttpRules & HttpRequests;
  at: ClusterNode;
  settings: Settings;
  /** Further placeholders (default: none). */
  values?: Placeholders;
  secrets: Secrets;
  cluster: HttpCluster;
}>;

/** These statuses mean that the version did not match: conflict, precondition failed. */
const conflicts: readonly number[] = [409, 412];
/** A `cas` also fails if its key is not found. */
const refusals: readonly number[] = [404, ...conflicts];
/** The server has taken the request, and may or may not perform it. */
const acceptedOnly = 202;
const notModified = 304;
/** A login page has status 200 like any other, so only its path tells it. */
const loginPath = /(?<![a-z])(?:(?:log|sign)[-_]?[io]n|o?auth(?:orize|enticate)?|sso|sessions?\/new)(?![a-z])/i;

/** A client of registers, logs, leases and a user's own operations behind HTTP. */
export class HttpSession implements WitnessedSession {
  readonly isWitnessed = true;
  /** The beginning of the last answer, for error messages. */
  lastAnswer = '';
  revision: ExactCount | undefined;
  hasSeenRevision = false;
  /** The fields in the answers to its reads, and their values in the part that confirms a write. */
  readonly readTraits: Set<string> = new Set();
  readonly #parts: HttpSessionParts;
  readonly #values: Placeholders;
  readonly #sender: HttpSender;
  readonly #versions = new ReadVersions();
  #isTurnOfWrite = false;
  /** Whether the server has refused a write because the key had another value or version. */
  hasMetConflict = false;
  /** What the last answer to a write has meant besides its status, for the receipt. */
  #meaning: 'false' | 'missing' | 'accepted' | 'conflict' | null = null;
  #isOwnRead = false;
  #f: string | undefined;

  constructor(parts: HttpSessionParts) {
    const { settings, at, values } = parts;
    this.#parts = parts;
    this.#values = { index: String(at.index), number: String(at.index + 1), ...settings, node: at.name, ...values };
    this.#sender = new HttpSender(parts.register, parts.at, parts.cluster.routes);
  }

  get exchange(): Exchange {
    const { sent } = this.#sender;
    const first = sent.find(({ delivery }) => delivery.from !== null);
    const writes = sent.filter(({ kind, delivery }) => kind === 'write' && delivery.isSent);
    const answers = writes.map(({ delivery }) => String(delivery.status ?? 'none'));
    return {
      reached: first?.delivery.from ?? null,
      isPassedOn: first?.isPassedOn ?? false,
      answers: this.#meaning === null ? answers : answers.with(-1, `${answers.at(-1)} ${this.#meaning}`),
    };
  }

  /** Whether the latest request got an answer. */
  get wasAnswered(): boolean {
    return (this.#sender.sent.at(-1)?.delivery.status ?? null) !== null;
  }

  /** Whether a read has given a version for `key` while that had no value. */
  hasVersionOfMissing(key: string): boolean {
    return this.#versions.of(key, null) !== null;
  }

  get hasRevisions(): boolean {
    return (this.#parts.register.revision ?? null) !== null;
  }

  get answeredBy(): string | undefined {
    const from = this.#sender.sent.at(-1)?.delivery.from ?? null;
    return from === null ? undefined : `${from.host}:${from.port}`;
  }

  get deniedWith(): number | undefined {
    const { sent } = this.#sender;
    const last = sent.at(-1);
    const status = last?.delivery.status ?? 0;
    if (!this.#isOwnRead || status < 200 || status >= 500) return undefined;
    if (status >= 300 && status !== notModified) return status;
    const redirected = loginPath.test(last?.path ?? '')
      ? sent.findLast(({ path }) => !loginPath.test(path))
      : undefined;
    return redirected?.delivery.status ?? undefined;
  }

  get lastTried(): string | undefined {
    return this.#sender.sent.at(-1)?.to;
  }

  async perform(
    f: string,
    value: unknown,
    key = '',
    { id }: Readonly<{ id: number }> = { id: newRequestId() },
  ): Promise<unknown> {
    const requestId = String(id);
    const { log = null, leases = null } = this.#parts.register;
    this.#sender.sent = [];
    this.#meaning = null;
    this.#f = f;
    const own = this.#parts.register.operations?.get(f);
    this.#isOwnRead = own?.isRead === true;
    if (own !== undefined) return this.#performOwn(own, { requestId, ...givenValues([value].flat()) });
    if (leases !== null) return leases.perform(this.#requests({ key, requestId }), f, value);
    if (f === 'read') return (await this.#readKey({ key, requestId })).value;
    if (f === 'write') {
      await this.#write({ key, requestId, value: JSON.stringify(value) });
      return value;
    }
    if (f !== 'cas' && log !== null) return performOnLog(log, this.#requests({ key, requestId }), f, value);
    if (f !== 'cas' || !Array.isArray(value)) throw new DefiniteFailure(`there is no ${f}`);
    const [from, to] = value as readonly unknown[];
    await this.#compareAndSet({ key, requestId, from, to });
    return to;
  }

  /** Rejects unless the node serves clients. */
  async ready(): Promise<void> {
    const { register, cluster } = this.#parts;
    const { ready } = register;
    if (ready !== null) return this.#confirm(await this.#send(ready, {}, 'ready'), ready);
    await this.#read({ key: 'ready', from: '0' }, 'ready').catch((error: unknown) => {
      if (!this.wasAnswered || cluster.usualTraits !== null) throw error;
      throw new Error(`${errorMessage(error)}. ${missingAdvice} If the system needs a first step, add "prepare"`);
    });
  }

  /** The answer of the node itself. It has no body if `key` does not exist. `isAnswer`: whether it is no error. */
  async askOwn(
    line: RequestLine,
    { key, isAnswer }: Readonly<{ key: string | undefined; isAnswer: (answer: HttpAnswer) => boolean }>,
  ): Promise<HttpAnswer> {
    const answer = await this.#send(line, key === undefined ? {} : { key }, 'own');
    if (isAnswer(answer)) return answer;
    return key !== undefined && this.#isMissing(answer, key) ? { ...answer, body: '' } : this.#accepted(answer, line);
  }

  close(): void {
    this.#sender.close();
  }

  /** Only the user's check knows what an answer promises, so status 202 is a success too. */
  async #performOwn({ line, isRead, statusBelow }: OwnRequest, values: Placeholders): Promise<unknown> {
    if (statusBelow !== undefined) return this.#status(line, values, statusBelow);
    const given = await this.#send(line, values, isRead ? 'read' : 'write');
    if (isRead && this.#isMissing(given, null)) return null;
    if (given.status === acceptedOnly && !isRead) this.#meaning = 'accepted';
    const answer = this.#accepted(given.status === acceptedOnly ? { ...given, status: 200 } : given, line);
    if (line.expected !== null) this.#confirm(answer, line, values);
    return literalIn(answer, line.part ?? wholeBody);
  }

  /** The status of a read for which each one below `limit` is a success. */
  async #status(line: RequestLine, values: Placeholders, limit: number): Promise<number> {
    try {
      const answer = await this.#send(line, values, 'read');
      return answer.status < limit ? answer.status : this.#accepted(answer, line).status;
    } catch (error) {
      if (error instanceof RedirectedAway && error.redirect < limit) return error.redirect;
      throw error;
    }
  }

  /** Returns an answer without a value if the key does not exist. */
  async #read(given: Settings, kind: RequestKind): Promise<HttpAnswer> {
    const { register, cluster } = this.#parts;
    const { read } = register;
    const answer = await this.#send(read, given, kind);
    if (this.#isMissing(answer, kind === 'ready' ? null : (given['key'] ?? null))) return { ...answer, body: '' };
    const success = this.#successIn(this.#accepted(answer, read));
    const traits = [...filledFields(answer), `-> ${JSON.stringify(success)}`];
    for (const trait of traits) this.readTraits.add(trait);
    // An error in a body has no value either, so it must not be taken for a key that does not exist.
    const isOdd = traits.some((trait) => cluster.usualTraits?.has(trait) === false) && answer.body.trim() !== '';
    if (success !== false && !(isOdd && valueOf(answer, read) === null)) return answer;
    const { text } = this.#parts.register.notLeader ?? {};
    const errorKind = text !== undefined && answer.body.includes(text) ? 'not-leader' : 'answer';
    throw Object.assign(
      new Error(`${read.method} ${read.target} was answered with an error instead of a value: ${this.lastAnswer}`),
      { errorKind, answerText: this.lastAnswer },
    );
  }

  /**
   * Whether the answer says that a key does not exist. A server may give the same status for real errors, so without `missing.text` the
   * body has to be like the one before the faults. `key` null: any body is enough.
   */
  #isMissing(answer: HttpAnswer, key: string | null): boolean {
    const { register, cluster } = this.#parts;
    const { missing = null, fail, notLeader } = register;
    if (missing === null) return answer.status === 404 && !fail.includes(404) && !isOfFollower(answer, notLeader);
    if (!isMissing(answer, missing)) return false;
    if (missing.text !== null || key === null || answer.status === 404 || answer.status < 300) return true;
    const trait = `missing: ${wordingOf(answer, key)}`;
    this.readTraits.add(trait);
    return cluster.usualTraits?.has(trait) !== false;
  }

  #requests(common: Readonly<{ key: string; requestId: string }>): LeaseRequests {
    const ask = (line: RequestLine, values: Settings, kind: RequestKind): Promise<HttpAnswer> =>
      this.#send(line, { ...common, ...values }, kind);
    return {
      read: async (line, values) => {
        const answer = await ask(line, values, 'read');
        return this.#isMissing(answer, common.key || null) ? { ...answer, body: '' } : this.#accepted(answer, line);
      },
      write: async (line, values) => this.#accepted(await ask(line, values, 'write'), line),
      confirm: async (line, values) => this.#confirm(await ask(line, values, 'write'), line),
      findsMissing: async (line, values) => {
        const answer = await ask(line, values, 'write');
        this.#meaning = this.#isMissing(answer, null) ? 'missing' : null;
        if (this.#meaning === null) this.#confirm(answer, line);
        return this.#meaning !== null;
      },
    };
  }

  /** A write that sends a version is refused if another one came between it and its read. */
  async #write(values: Settings & Readonly<{ key: string }>): Promise<void> {
    const { write, versioned = null } = this.#parts.register;
    if (versioned === null) return this.#confirm(await this.#send(write, values, 'write'), write);
    const { value, version } = await this.#readFirst(values.key);
    if (version === null && value !== null) throw new DefiniteFailure('the answer to its read has no "version"');
    return this.#writeAt(version, versioned, values);
  }

  /** `version` null: the key is new. */
  async #writeAt(version: string | null, { first, names }: VersionedWrite, values: Settings): Promise<void> {
    const { write, notLeader } = this.#parts.register;
    const line = version === null ? first : write;
    const answer = await this.#send(line, { ...values, ...versionValues(names, version) }, 'write');
    const isFalse = answer.status === 200 && line.part === null && valueOf(answer, line) === false;
    if (!isFalse && (!conflicts.includes(answer.status) || isOfFollower(answer, notLeader)))
      return this.#confirm(answer, line);
    this.#meaning = 'conflict';
    this.hasMetConflict = true;
    throw withKind(new DefiniteFailure(`another version (${answer.status})`), 'answer');
  }

  /** A write that sends a version is a compare-and-set. If the system has a `cas` too, the two requests take turns. */
  async #compareAndSet(swap: Swap): Promise<void> {
    const { cas, versioned = null, versionedCas = null } = this.#parts.register;
    const { key, requestId, from, to } = swap;
    const values = { key, requestId, from: JSON.stringify(from), to: JSON.stringify(to) };
    if (cas === null || (versioned !== null && from !== null && this.#isTurnOfWrite)) {
      if (versioned === null) throw new DefiniteFailure('there is no cas');
      const version = await this.#versionFor(swap);
      this.#isTurnOfWrite = false;
      return this.#writeAt(version, versioned, { key, requestId, value: values.to });
    }
    if (versionedCas === null) return this.#sendCas(cas, values);
    const version = await this.#versionFor(swap);
    const line = version === null ? versionedCas.first : cas;
    if (line === null) throw new DefiniteFailure('a missing key has no version to send');
    return this.#sendCas(line, { ...values, ...versionValues(versionedCas.names, version) });
  }

  async #sendCas(cas: RequestLine, values: Settings): Promise<void> {
    const { notLeader, write, missing = null } = this.#parts.register;
    this.#isTurnOfWrite = true;
    const answer = await this.#send(cas, values, 'write');
    if (refusals.includes(answer.status) && !isOfFollower(answer, notLeader)) {
      this.hasMetConflict = true;
      throw new DefiniteFailure(`another value (${answer.status})`);
    }
    if (missing !== null && missing.text !== null && isMissing(answer, missing)) throw new DefiniteFailure('no value');
    // If the part that confirms a write is false, the cause may be another value, but also an error after the write.
    const success = this.#successIn(this.#accepted(answer, cas));
    const mayBeError = success !== null && !this.#isYes(answer, write);
    this.#meaning = cas.expected === null && valueOf(answer, cas) === false && !mayBeError ? 'false' : null;
    this.hasMetConflict ||= this.#meaning === 'false';
    if (this.#meaning === 'false') throw new DefiniteFailure('another value');
    this.#confirm(answer, cas.part === null ? { ...cas, part: write.part, expected: write.expected } : cas);
  }

  /**
   * The version with which the key had the expected value. If the key has changed since, the server has to refuse it, unless it takes the
   * write for a repetition. Null: a missing key is expected, and has none.
   */
  async #versionFor({ key, from, to }: Swap): Promise<string | null> {
    const { refusesUnclearly = false, lacksCreate = false } = this.#parts.cluster;
    // Workloads then draw no such operation, but a plan may list one. It would replace any value.
    if (from === null && lacksCreate) throw new DefiniteFailure('no request creates a key only if it is missing');
    const read = await this.#readFirst(key);
    if (read.value === from && (read.version !== null || from === null)) return read.version;
    if (read.value === from) throw new DefiniteFailure('the answer to its read has no "version"');
    const version = this.#versions.of(key, from);
    if (read.value !== to && !refusesUnclearly && (version !== null || from === null)) return version;
    throw new DefiniteFailure('another value');
  }

  /** The read before a write. A failure is definite, because nothing was changed yet. */
  #readFirst(key: string): Promise<Versioned> {
    return this.#readKey({ key }).catch((error: unknown) => {
      throw withKind(new DefiniteFailure(`not read: ${errorMessage(error)}`), errorKindOf(error));
    });
  }

  async #readKey(given: Settings & Readonly<{ key: string }>): Promise<Versioned> {
    const { read, version: part } = this.#parts.register;
    const answer = await this.#read(given, 'read');
    const value = valueOf(answer, read);
    const found = part === null ? null : literalIn(answer, part);
    if (found === null || found === '') return { value, version: null };
    const version = typeof found === 'string' ? found : JSON.stringify(found);
    this.#versions.add(given.key, value, version);
    return { value, version };
  }

  async #send(line: RequestLine, given: Placeholders, kind: RequestKind): Promise<HttpAnswer> {
    const requestId = given['requestId'] ?? String(newRequestId());
    const values: Placeholders = { requestId, ...this.#values, ...given };
    const type = line.body === null ? null : contentType(line.body);
    const isForm = type?.endsWith('urlencoded') === true;
    // Drawn values are handed out in this order: target, headers, body.
    const target = filled(line.target, values, { encode: encodeURIComponent });
    const headers: Record<string, string> = type === null ? {} : { 'Content-Type': type };
    for (const [name, text] of Object.entries(line.headers)) headers[name] = filled(text, values);
    const request = {
      method: line.method,
      target,
      headers,
      body: line.body === null ? null : filled(line.body, values, { encode: isForm ? encodeURIComponent : undefined }),
    };
    const parts = (): readonly string[] => {
      const own = Object.entries(headers).filter(([name, text]) => (line.headers[name] ?? text) !== text);
      return [line.method, request.target, ...own.map((header) => `(${header.join(': ')})`), request.body ?? ''];
    };
    const shown: SentRequest = { f: this.#f, template: `${line.method} ${line.target}`, parts };
    this.#parts.at.onRequest?.(shown);
    const key = typeof given['key'] === 'string' ? given['key'] : undefined;
    const beginsAtHome = key !== undefined && isSceneKey(key);
    const answer = { ...(await this.#sender.send(request, kind, { beginsAtHome })), key };
    const { revision = null } = this.#parts.register;
    this.revision = revision === null ? undefined : (countAsGiven(literalIn(answer, revision)) ?? undefined);
    this.hasSeenRevision ||= this.revision !== undefined;
    this.lastAnswer = excerpt(answer.body, this.#parts.secrets);
    shown.answer = `${answer.status} ${this.lastAnswer}`;
    return answer;
  }

  /** @throws DefiniteFailure for a status of `fail`; Error for any other that does not mean success, whose outcome is unknown */
  #accepted(answer: HttpAnswer, { method, target }: RequestLine): HttpAnswer {
    const { status } = answer;
    if (status >= 200 && status < 300 && status !== acceptedOnly) return answer;
    const text = `${method} ${target} was answered with ${status}${this.lastAnswer === '' ? '' : `: ${this.lastAnswer}`}`;
    const { fail, notLeader } = this.#parts.register;
    throw Object.assign(fail.includes(status) ? new DefiniteFailure(text) : new Error(text), {
      status,
      answerText: this.lastAnswer,
      errorKind: answer.errorKind,
      ...(isOfFollower(answer, notLeader) && { errorKind: 'not-leader' }),
    });
  }

  /** @throws Error unless the status means success, and so does the part that `line` names. Without a part, the body must not be `false`. */
  #confirm(answer: HttpAnswer, line: RequestLine, given: Placeholders = {}): void {
    const said = valueOf(this.#accepted(answer, line), line);
    if (line.part === null ? said !== false : this.#isYes(answer, line, given)) return;
    const found = excerpt(JSON.stringify(said), this.#parts.secrets);
    const text = `${line.method} ${line.target} was answered with ${found} instead of ${line.expected ?? true}: ${this.lastAnswer}`;
    throw Object.assign(new Error(text), { status: answer.status });
  }

  /** The field or header that confirms a write, in any answer; null: there is none. */
  #successIn(answer: HttpAnswer): unknown {
    const { part } = this.#parts.register.write;
    return part === null || ('path' in part && part.path.length === 0) ? null : valueIn(answer, part);
  }

  #isYes(answer: HttpAnswer, line: RequestLine, given: Placeholders = {}): boolean {
    if (line.expected === null) return valueOf(answer, line) === true;
    return textIn(answer, line.part ?? wholeBody) === filled(line.expected, { ...this.#values, ...given });
  }
}

function valueOf(answer: HttpAnswer, { part }: RequestLine): unknown {
  return valueIn(answer, part ?? wholeBody);
}

function versionValues(names: readonly string[], version: string | null): Settings {
  return version === null ? {} : Object.fromEntries(names.map((name) => [name, version]));
}

import type { ClusterNode } from '#ports';
import { DefiniteFailure, type Session, type Settings } from '../definition/definition.ts';
import { type AnswerPart, type HttpAnswer, valueIn, wholeBody } from './answer-part.ts';
import { clientPort } from './client-port.ts';
import { HttpConnection } from './http-connection.ts';
import { contentType, type RequestLine } from './request-line.ts';
import { filled } from './template.ts';
import type { ClientTls } from './tls-fields.ts';

/** The requests of a register, and how their answers are read. */
export type HttpRegister = Readonly<{
  /** Null: the first port that the container of a node publishes. */
  port: number | null;
  /** Null: plain HTTP. */
  tls: ClientTls | null;
  /** A request that succeeds when a node serves clients; null: a read is used. */
  ready: RequestLine | null;
  read: RequestLine;
  write: RequestLine;
  /** Null: the system has none. */
  cas: RequestLine | null;
  /** The location of the version in a read response, if `cas` names the version instead of the old value. */
  version: AnswerPart | null;
  /** Statuses which mean that a request had no effect, in addition to `refusals`. */
  fail: readonly number[];
  /** Statuses with which a node refuses a request because it is not the leader. */
  notLeader: readonly number[];
  /** The request that checks whether a node leads; null if the system does not report it. */
  leader: RequestLine | null;
}>;

/** The address of each node, by its name. */
export type Addresses = ReadonlyMap<string, string>;

type Place = Readonly<{ host: string; port: number; target: string }>;

/** These statuses mean that the value did not match: not found, conflict, precondition failed. */
const refusals: readonly number[] = [404, 409, 412];
const redirects: readonly number[] = [301, 302, 307, 308];
const redirectsMax = 5;

/** A client of a register behind HTTP. */
export class HttpSession implements Session {
  /** The body of the last answer, for error messages. */
  lastAnswer = '';
  readonly #register: HttpRegister;
  readonly #at: ClusterNode;
  readonly #settings: Settings;
  readonly #addresses: Addresses;
  readonly #connection: HttpConnection;

  constructor(register: HttpRegister, at: ClusterNode, settings: Settings, addresses: Addresses) {
    this.#register = register;
    this.#connection = new HttpConnection(register.tls);
    this.#at = at;
    this.#settings = settings;
    this.#addresses = addresses;
  }

  async perform(f: string, value: unknown, key = ''): Promise<unknown> {
    const { read, write, cas } = this.#register;
    if (f === 'read') return valueOf(await this.#read(key), read);
    if (f === 'write') return this.#ask(write, { key, value: JSON.stringify(value) });
    if (f !== 'cas' || cas === null || !Array.isArray(value)) throw new DefiniteFailure(`there is no ${f}`);
    const [from, to] = value as readonly unknown[];
    return this.#compareAndSet(cas, { key, from, to });
  }

  /** Rejects unless the node serves clients. */
  async ready(): Promise<void> {
    const { ready } = this.#register;
    await (ready === null ? this.#read('ready') : this.#ask(ready, {}));
  }

  /** Whether the node answers `true` or its own name. */
  async leads(): Promise<boolean> {
    const { leader } = this.#register;
    if (leader === null) return false;
    const said = valueOf(await this.#ask(leader, {}), leader);
    return said === true || said === this.#at.name;
  }

  close(): void {
    this.#connection.close();
  }

  /** Returns an answer without a value if the key does not exist. */
  async #read(key: string): Promise<HttpAnswer> {
    const { read } = this.#register;
    const answer = await this.#send(read, { key });
    if (answer.status === 404) return { ...answer, body: '' };
    return accepted(answer, read);
  }

  async #compareAndSet(
    cas: RequestLine,
    { key, from, to }: Readonly<{ key: string; from: unknown; to: unknown }>,
  ): Promise<unknown> {
    const version = this.#register.version === null ? '' : await this.#versionOf(key, from);
    const values = { key, from: JSON.stringify(from), to: JSON.stringify(to), version };
    const answer = await this.#send(cas, values);
    if (refusals.includes(answer.status)) throw new DefiniteFailure(`another value (${answer.status})`);
    const said = valueIn(accepted(answer, cas), cas.part ?? wholeBody);
    if (said === false) throw new DefiniteFailure('another value');
    if (cas.part !== null && said !== true) {
      throw new Error(`the answer to cas has ${JSON.stringify(said)} instead of true or false`);
    }
    return to;
  }

  /** The version of `expected`. A failure is definite, because nothing was changed yet. */
  async #versionOf(key: string, expected: unknown): Promise<string> {
    const answer = await this.#read(key).catch((error: unknown) => {
      throw new DefiniteFailure(`not read: ${error instanceof Error ? error.message : String(error)}`);
    });
    const { read, version } = this.#register;
    const found = version === null ? null : valueIn(answer, version);
    if (found === null || valueOf(answer, read) !== expected) throw new DefiniteFailure('another value');
    return typeof found === 'string' ? found : JSON.stringify(found);
  }

  async #ask(line: RequestLine, values: Readonly<Record<string, string>>): Promise<HttpAnswer> {
    return accepted(await this.#send(line, values), line);
  }

  /** Sends a request. It is sent to another node of the cluster only after a node has reported that it did not perform it. */
  async #send(line: RequestLine, given: Readonly<Record<string, string>>): Promise<HttpAnswer> {
    const { fail, notLeader } = this.#register;
    const port = clientPort(this.#register.port, this.#at);
    const values = { ...this.#settings, node: this.#at.name, ...given };
    const isForm = line.body !== null && contentType(line.body).endsWith('urlencoded');
    const body = line.body === null ? null : filled(line.body, values, isForm ? encodeURIComponent : undefined);
    const request = {
      method: line.method,
      headers: {
        ...(line.body !== null && { 'Content-Type': contentType(line.body) }),
        ...Object.fromEntries(Object.entries(line.headers).map(([name, text]) => [name, filled(text, values)])),
      },
      body,
    };
    const target = filled(line.target, values, encodeURIComponent);
    const others = [...this.#addresses.values()].filter((host) => host !== this.#at.address);
    let place: Place = { host: this.#at.address, port, target };
    for (let redirect = 0; ; redirect += 1) {
      const answer = await this.#connection.send({ ...request, ...place });
      this.lastAnswer = answer.body;
      if (fail.includes(answer.status)) throw new DefiniteFailure(refusalText(answer, line));
      if (notLeader.includes(answer.status)) {
        const host = others.shift();
        if (host === undefined) throw new DefiniteFailure(refusalText(answer, line));
        place = { host, port, target };
        continue;
      }
      if (!redirects.includes(answer.status) || redirect === redirectsMax) return answer;
      place = this.#placeOf(String(answer.headers['location'] ?? ''), place);
    }
  }

  /** The target of a redirect. Requests never go outside the cluster. @throws DefiniteFailure */
  #placeOf(location: string, from: Place): Place {
    const [protocol, usualPort] = this.#register.tls === null ? ['http:', 80] : ['https:', 443];
    const base = `${protocol}//${from.host}:${from.port}${from.target}`;
    const url = URL.canParse(location, base) ? new URL(location, base) : null;
    const named = url?.hostname ?? '';
    const isKnown = named === from.host || [...this.#addresses.values()].includes(named);
    const host = this.#addresses.get(named) ?? (isKnown ? named : undefined);
    if (url === null || host === undefined || url.protocol !== protocol) {
      throw new DefiniteFailure(`redirected to "${location}", which is not a node of the cluster`);
    }
    return { host, port: Number(url.port || usualPort), target: `${url.pathname}${url.search}` };
  }
}

function valueOf(answer: HttpAnswer, { part }: RequestLine): unknown {
  return valueIn(answer, part ?? wholeBody);
}

/** @throws Error for a status that does not mean success; the outcome is then unknown */
function accepted(answer: HttpAnswer, line: RequestLine): HttpAnswer {
  if (answer.status >= 200 && answer.status < 300) return answer;
  throw new Error(refusalText(answer, line));
}

function refusalText({ status, body }: HttpAnswer, { method, target }: RequestLine): string {
  const text = body.replaceAll(/\s+/g, ' ').trim().slice(0, 200);
  return `${method} ${target} was answered with ${status}${text === '' ? '' : `: ${text}`}`;
}

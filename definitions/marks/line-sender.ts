import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterNode } from '#interfaces';
import { NotConnected } from '../definition.ts';
import { NodeDirectory } from '../nodes/node-directory.ts';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { clientPort } from '../yaml/client-port.ts';
import { HttpConnection } from '../yaml/http-connection.ts';
import type { ClientTls } from '../yaml/tls-fields.ts';
import { addressOf, type PastedRequest } from './curl-line.ts';
import { asBytes } from './line-words.ts';

/** The application as one client sees it, and the time. */
export interface Application {
  /** @throws NotConnected if nothing was sent */
  send(request: PastedRequest, kind: 'read' | 'write'): Promise<HttpAnswer>;
  nowMs(): number;
  sleep(delayMs: number): Promise<void>;
  close(): void;
}

/** `home`: the node of the client, at its present address. `origin`: that of the write. `port` and `tls`: those of the definition. `signal` ends its pauses. */
export type SenderParts = Readonly<{
  home: () => ClusterNode;
  origin: string;
  port: number | null;
  tls: ClientTls | null;
  signal: AbortSignal | undefined;
}>;

const answerMsMax = 30_000;
const redirectsMax = 3;
/** The server is a node of the run, so its certificate has nothing to prove. */
const anyCertificate = { ca: '', rejectUnauthorized: false };

/** Sends pasted requests. It connects only to the addresses of nodes: the host of a line or of a redirect is never looked up. */
export class LineSender implements Application {
  readonly #parts: SenderParts;
  readonly #plain = new HttpConnection(null);
  readonly #secure: HttpConnection;

  constructor(parts: SenderParts) {
    this.#parts = parts;
    this.#secure = new HttpConnection(parts.tls ?? anyCertificate);
  }

  async send(request: PastedRequest, kind: 'read' | 'write', redirects = 0): Promise<HttpAnswer> {
    const { method, origin, target, body } = request;
    const headers = headersOf(request);
    const answer = await (origin.startsWith('https:') ? this.#secure : this.#plain).send(
      { ...this.#placeOf(request), method, target: asBytes(target), headers, body },
      { isSent: false, from: null, status: null },
      answerMsMax,
    );
    const { location } = answer.headers;
    // After the other redirects, a write may have been performed.
    const isMoved = [307, 308, ...(kind === 'read' ? [301, 302, 303] : [])].includes(answer.status);
    const base = `${origin}${target}`;
    if (!isMoved || redirects === redirectsMax || typeof location !== 'string' || !URL.canParse(location, base))
      return answer;
    const { hostname, pathname, search } = new URL(location, base);
    if (![new URL(origin).hostname, headers['Host']?.replace(/:\d+$/, '')].includes(hostname)) return answer;
    return this.send({ ...request, target: pathname + search }, kind, redirects + 1);
  }

  nowMs(): number {
    return performance.now();
  }

  sleep(delayMs: number): Promise<void> {
    return sleep(delayMs, undefined, { signal: this.#parts.signal });
  }

  close(): void {
    this.#plain.close();
    this.#secure.close();
  }

  /** Only a read with an address of its own may go to another node than that of the client. */
  #placeOf(request: PastedRequest): Readonly<{ host: string; port: number }> {
    const home = this.#parts.home();
    const { host, port } = addressOf(request);
    if (request.origin === this.#parts.origin)
      return { host: home.address, port: home.published?.[port] ?? clientPort(this.#parts.port, home) };
    const nodes = new NodeDirectory();
    for (const node of [...(home.cluster ?? []), home]) nodes.add(node);
    const found = nodes.find(host, port);
    if (found === null) throw new NotConnected(`no role has the address ${host}:${port}`);
    return { host: found.node.address, port: found.port };
  }
}

function headersOf({ origin, headers, without = [], login, body }: PastedRequest): Readonly<Record<string, string>> {
  const all = {
    host: new URL(origin).host,
    // Some applications answer curl with plain text, and all other programs with a page.
    'user-agent': 'curl/8',
    accept: '*/*',
    ...(body !== null && { 'content-type': 'application/x-www-form-urlencoded' }),
    ...(login !== null && { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
    ...headers,
  };
  return Object.fromEntries(
    Object.entries(all)
      .filter(([name]) => !without.includes(name))
      .map(([name, value]) => [name.replaceAll(/\b[a-z]/g, (letter) => letter.toUpperCase()), asBytes(value)]),
  );
}

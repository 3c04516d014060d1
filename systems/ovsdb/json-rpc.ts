import { type Answer, TcpConnection } from '#definitions';

type Response = Readonly<{ id?: unknown; result?: unknown; error?: unknown }>;

/** JSON-RPC 1.0, which `ovsdb-server` speaks with its clients and on its control socket. */
export class JsonRpc implements Disposable {
  readonly #connection: TcpConnection<Response>;
  #lastId = 0;

  private constructor(connection: TcpConnection<Response>) {
    this.#connection = connection;
  }

  /** @throws NotConnected */
  static async open(host: string, port: number): Promise<JsonRpc> {
    return new JsonRpc(await TcpConnection.open(host, port, readResponse));
  }

  get isOpen(): boolean {
    return this.#connection.isOpen;
  }

  /** Returns the result. @throws Error with the error of the server */
  async call(method: string, ...params: readonly unknown[]): Promise<unknown> {
    const id = ++this.#lastId;
    const { result, error = null } = await this.#connection.ask(id, JSON.stringify({ id, method, params }));
    if (error !== null) throw new Error(typeof error === 'string' ? error.trim() : JSON.stringify(error));
    return result;
  }

  [Symbol.dispose](): void {
    this.#connection.close();
  }
}

/** Messages follow each other without a separator, so one ends where its first brace is closed. */
export function readResponse(received: Buffer): Answer<Response> | null {
  let depth = 0;
  // In Latin-1, each byte is one character. A text that is not complete yet matches up to the end.
  for (const { 0: token, index } of received.toString('latin1').matchAll(/"(?:[^"\\]|\\.)*(?:"|\\?$)|[{}]/gs)) {
    if (token === '{') depth++;
    if (token !== '}' || --depth > 0) continue;
    const answer = JSON.parse(received.toString('utf8', 0, index + 1)) as Response;
    return { id: Number(answer.id), answer, bytes: index + 1 };
  }
  return null;
}

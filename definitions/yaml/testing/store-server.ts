import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';

export type Asked = Readonly<{
  method: string;
  path: string;
  key: string;
  query: URLSearchParams;
  headers: IncomingHttpHeaders;
  body: string;
}>;
/** Status, body (as JSON unless it is a text) and headers. */
export type Answer = readonly [status: number, body: unknown, headers?: Readonly<Record<string, string>>];
type StoreServer = AsyncDisposable & Readonly<{ port: number }>;

/** A server on loopback. `answer` gets each request and the data. The key is the last part of the path. Null: no answer. */
export async function storeServer(
  answer: (asked: Asked, data: Map<string, string>) => Answer | null,
  { host = '127.0.0.1', port = 0 }: Partial<Readonly<{ host: string; port: number }>> = {},
): Promise<StoreServer> {
  const data = new Map<string, string>();
  const server = createServer((request, response) => {
    const { pathname, searchParams: query } = new URL(request.url ?? '/', 'http://localhost');
    let body = '';
    request.on('data', (chunk: Buffer) => void (body += chunk.toString()));
    request.on('end', () => {
      const { method = '', url: path = '', headers: sent } = request;
      const given = answer({ method, path, key: pathname.split('/').at(-1) ?? '', query, headers: sent, body }, data);
      if (given === null) return;
      const [status, said, headers] = given;
      response.writeHead(status, headers).end(typeof said === 'string' ? said : JSON.stringify(said));
    });
  });
  await new Promise<void>((resolve) => server.listen(port, host, resolve));
  return {
    port: (server.address() as AddressInfo).port,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

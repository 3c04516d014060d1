import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';

/** A request to the engine: `path` without the API version and the query. */
export type EngineRequest = Readonly<{
  method: string;
  path: string;
  query: URLSearchParams;
  apiVersion: string | null;
  body: unknown;
}>;

/** A status with a JSON body, or a stream of JSON lines. */
export type EngineResponse = Readonly<{ status?: number }> &
  (Readonly<{ body: unknown }> | Readonly<{ lines: readonly unknown[] }>);

/** Responses by method and path, for example `GET /networks`; `*` in a path matches one segment. Null: there is none. */
export type EngineRoutes = Readonly<Record<string, (request: EngineRequest) => EngineResponse | null>>;

const version = {
  Version: '20.10.24',
  ApiVersion: '1.41',
  MinAPIVersion: '1.12',
  Arch: process.arch === 'x64' ? 'amd64' : process.arch,
};

/** A container engine on a socket in its own directory; `DOCKER_HOST` names it until it is disposed. */
export class StandInEngine implements AsyncDisposable {
  readonly requests: EngineRequest[] = [];
  readonly socket: string;
  readonly #directory = mkdtempSync(join(tmpdir(), 'stand-in-engine-'));
  readonly #routes: EngineRoutes;
  readonly #server = createServer((request, response) => void this.#answer(request, response));

  private constructor(routes: EngineRoutes) {
    this.socket = join(this.#directory, 'docker.sock');
    this.#routes = { 'GET /version': () => ({ body: version }), 'GET /info': () => ({ body: {} }), ...routes };
  }

  static async start(routes: EngineRoutes = {}): Promise<StandInEngine> {
    const engine = new StandInEngine(routes);
    await new Promise<void>((resolve) => engine.#server.listen(engine.socket, resolve));
    vi.stubEnv('DOCKER_HOST', `unix://${engine.socket}`);
    return engine;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    vi.unstubAllEnvs();
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #answer(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const request = await readRequest(incoming);
    this.requests.push(request);
    const route = Object.entries(this.#routes).find(([pattern]) => matches(pattern, request))?.[1];
    const missing = { message: `the stand-in engine has no ${request.method} ${request.path}` };
    const response = route === undefined ? { status: 404, body: missing } : route(request);
    if (response === null) return;
    outgoing.writeHead(response.status ?? 200, { 'content-type': 'application/json' });
    const lines = 'lines' in response ? response.lines : [response.body];
    outgoing.end(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  }
}

async function readRequest(incoming: IncomingMessage): Promise<EngineRequest> {
  const isJson = incoming.headers['content-type']?.startsWith('application/json') === true;
  const chunks: Buffer[] = [];
  for await (const chunk of incoming) {
    if (isJson) chunks.push(chunk as Buffer); // the others are large archives
  }
  const { pathname, searchParams: query } = new URL(incoming.url ?? '/', 'http://engine');
  const [, apiVersion = null, path = '/'] = /^(?:\/v([\d.]+))?(\/.*)$/.exec(pathname) ?? [];
  const text = Buffer.concat(chunks).toString();
  return {
    method: incoming.method ?? '',
    path,
    query,
    apiVersion,
    body: isJson && text !== '' ? JSON.parse(text) : null,
  };
}

function matches(pattern: string, { method, path }: EngineRequest): boolean {
  const [wantedMethod, wantedPath = ''] = pattern.split(' ');
  const wanted = wantedPath.split('/');
  const segments = path.split('/');
  return (
    method === wantedMethod &&
    wanted.length === segments.length &&
    wanted.every((segment, index) => segment === '*' || segment === segments[index])
  );
}

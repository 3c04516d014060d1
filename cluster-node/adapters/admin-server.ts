import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { NodeStatus, StateDigest } from '../status.ts';
import { ConnectionLimit } from './connection-limit.ts';
import type { QuorumRequestResult } from './quorum-requests.ts';
import { parseRoundsRequest, type RoundsEvent } from './rounds-request.ts';

const strangersMax = 256;
const connectionDeadlineMs = 10_000;
/** The maximum size of a request for a round, and of a quorum file. */
const roundsBytesMax = 256;
const quorumsBytesMax = 64 * 1024;

/** The functions that the administration port offers. */
export type AdministeredNode = Readonly<{
  health(): object;
  status(): NodeStatus;
  digest(): StateDigest;
  /**
   * Handles a request for a round. Returns the reason for a refusal, else null. Without this function, the port refuses all such
   * requests.
   */
  steer?: (event: RoundsEvent) => string | null;
  /** Changes the quorums of the cluster to those of a quorum file. */
  changeQuorums(file: string): Promise<QuorumRequestResult>;
}>;

type Answer = Readonly<{ status: number; body: object }>;

/**
 * The HTTP server for operators and the controller. All answers are JSON: `GET /health`, `/status` and `/digest`, and
 * `POST /quorums` with a quorum file, which is answered when the log has decided about the change. If the node has
 * `steer`, also `POST /rounds` (see `parseRoundsRequest`), which is answered once the event is in the inbox of the node.
 */
export function adminServer(node: AdministeredNode): Server {
  const answers = new Map<string, () => object>([
    ['/health', () => node.health()],
    ['/status', () => node.status()],
    ['/digest', () => node.digest()],
  ]);
  const answerTo = async (request: IncomingMessage): Promise<Answer> => {
    const answer = request.method === 'GET' ? answers.get(request.url ?? '') : undefined;
    if (answer !== undefined) return { status: 200, body: answer() };
    if (request.method === 'POST' && request.url === '/rounds' && node.steer !== undefined)
      return onRounds(request, node.steer);
    if (request.method === 'POST' && request.url === '/quorums') return onQuorums(request);
    return { status: 404, body: { error: 'GET /health, /status or /digest, or POST /quorums' } };
  };
  const limit = new ConnectionLimit({ strangersMax, deadlineMs: connectionDeadlineMs });
  const onQuorums = async (request: IncomingMessage): Promise<Answer> => {
    const file = await bodyOf(request, quorumsBytesMax);
    if (file === null) return { status: 400, body: { error: `the quorum file exceeds ${quorumsBytesMax} bytes` } };
    limit.introduced(request.socket); // the outcome may take longer than the deadline for unidentified connections
    const result = await node.changeQuorums(file);
    if (result.kind === 'changed') return { status: 200, body: { number: result.number } };
    return { status: result.kind === 'refused' ? 400 : 503, body: { error: result.reason } };
  };
  const server = createServer(
    { headersTimeout: 2_000, requestTimeout: 5_000, connectionsCheckingInterval: 500, keepAliveTimeout: 2_000 },
    (request, response) => {
      const answered = answerTo(request).then(({ status, body }) => {
        response.writeHead(status, { 'content-type': 'application/json' });
        response.end(`${JSON.stringify(body)}\n`);
        request.resume();
      });
      // a client that disconnects in the middle of the body gets no answer
      answered.catch(() => response.destroy());
    },
  );
  server.on('connection', (socket) => limit.admit(socket));
  return server;
}

async function onRounds(request: IncomingMessage, steer: (event: RoundsEvent) => string | null): Promise<Answer> {
  const body = await bodyOf(request, roundsBytesMax);
  const event = body === null ? null : parseRoundsRequest(body);
  const refusal =
    event === null ? 'POST {"begin":"classic"|"fast"}, {"recover":INSTANCE} or {"by":"timeouts"}' : steer(event);
  return refusal === null ? { status: 200, body: {} } : { status: 400, body: { error: refusal } };
}

/** Reads the body. Returns null if it has more than `bytesMax` bytes. */
async function bodyOf(request: IncomingMessage, bytesMax: number): Promise<string | null> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    if (!Buffer.isBuffer(chunk)) return null;
    sizeBytes += chunk.length;
    if (sizeBytes > bytesMax) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

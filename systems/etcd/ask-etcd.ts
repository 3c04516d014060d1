import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { NotConnected } from '#definitions';
import type { ClusterNode } from '#interfaces';

/** The response of etcd's gateway, which takes JSON over HTTP. 64-bit numbers are strings. */
export type Answer = Readonly<Record<string, unknown>>;

/** `fetch` would take more processor time than etcd needs for the answer. */
const agent = new Agent({ keepAlive: true });

/**
 * Sends a request to a node. `read` reads an answer with status 200.
 * @throws NotConnected if no connection was made, else an error that means an unknown outcome
 */
export async function askEtcd(
  at: ClusterNode,
  path: string,
  body: object,
  timeoutMs = 2000,
  read: (answer: IncomingMessage) => Promise<unknown> = json,
): Promise<Answer> {
  const sent = request(gatewayUrl(at, path), { method: 'POST', agent });
  const timer = setTimeout(() => sent.destroy(new Error(`no answer within ${timeoutMs} ms`)), timeoutMs);
  try {
    const [answer] = (await once(sent.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
    sent.on('error', (error) => answer.destroy(error));
    const said = (await (answer.statusCode === 200 ? read : json)(answer)) as Answer;
    if (answer.statusCode !== 200)
      throw new Error(`${String(said['code'])} ${String(said['message'] ?? said['error'])}`);
    return said;
  } catch (error) {
    throw (error as NodeJS.ErrnoException).syscall === 'connect' ? new NotConnected('not connected') : error;
  } finally {
    clearTimeout(timer);
  }
}

export function gatewayUrl({ address, port = 2379 }: ClusterNode, path: string): string {
  return `http://${address}:${port}/v3/${path}`;
}

/** Keys and values are bytes in base64; here they hold JSON. */
export function encoded(value: unknown): string {
  return Buffer.from(JSON.stringify(value)).toString('base64');
}

export function decoded(text: string): unknown {
  return JSON.parse(Buffer.from(text, 'base64').toString());
}

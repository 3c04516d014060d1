import { HttpConnection } from '#definitions';
import type { ClusterNode } from '#interfaces';

/** The response of etcd's gateway, which takes JSON over HTTP. 64-bit numbers are strings. */
export type Answer = Readonly<Record<string, unknown>>;

const usualPort = 2379;

/** The connections without an open request, by address. */
const idle = new Map<string, HttpConnection[]>();

/**
 * Sends a request to a node.
 * @throws NotConnected if no connection was made, else an error that means an unknown outcome
 */
export async function askEtcd(at: ClusterNode, path: string, body: object, timeoutMs = 2000): Promise<Answer> {
  const { address: host, port = usualPort } = at;
  const connections = idle.get(`${host}:${port}`) ?? [];
  idle.set(`${host}:${port}`, connections);
  const connection = connections.pop() ?? new HttpConnection(null);
  const request = { host, port, method: 'POST', target: `/v3/${path}`, headers: {}, body: JSON.stringify(body) };
  const answer = await connection.send(request, { isSent: false, from: null, status: null }, timeoutMs);
  connections.push(connection);
  const said = JSON.parse(answer.body) as Answer;
  if (answer.status !== 200) throw new Error(`${String(said['code'])} ${String(said['message'] ?? said['error'])}`);
  return said;
}

/** For an answer that is a stream. */
export function gatewayUrl({ address, port = usualPort }: ClusterNode, path: string): string {
  return `http://${address}:${port}/v3/${path}`;
}

/** Keys and values are bytes in base64; here they hold JSON. */
export function encoded(value: unknown): string {
  return Buffer.from(JSON.stringify(value)).toString('base64');
}

export function decoded(text: string): unknown {
  return JSON.parse(Buffer.from(text, 'base64').toString());
}

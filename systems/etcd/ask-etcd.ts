import { HttpConnection, type NodeWithLogin } from '#definitions';
import { isObject, itemsOf } from '#foundation';
import type { ClusterNode } from '#interfaces';

/** The response of etcd's gateway, which takes JSON over HTTP. 64-bit numbers are strings. */
export type Answer = Readonly<Record<string, unknown>>;

const usualPort = 2379;

/** The connections without an open request, by address. */
const idle = new Map<string, HttpConnection[]>();
/** The tokens of logins, by address and password. */
const tokens = new Map<string, string>();

/**
 * Sends a request to a node.
 * @throws NotConnected if no connection was made, else an error that means an unknown outcome
 */
export async function askEtcd(at: NodeWithLogin, path: string, body: object, timeoutMs = 2000): Promise<Answer> {
  const { address: host, port = usualPort } = at;
  const headers = at.login?.password === undefined ? {} : { Authorization: await tokenOf(at) };
  const connections = idle.get(`${host}:${port}`) ?? [];
  idle.set(`${host}:${port}`, connections);
  const connection = connections.pop() ?? new HttpConnection(null);
  const request = { host, port, method: 'POST', target: `/v3/${path}`, headers, body: JSON.stringify(body) };
  const answer = await connection.send(request, { isSent: false, from: null, status: null }, timeoutMs);
  connections.push(connection);
  const said = JSON.parse(answer.body) as Answer;
  if (answer.status === 200) return said;
  tokens.delete(`${host}:${at.login?.password}`); // a restart may have ended it
  throw new EtcdError(said);
}

async function tokenOf({ login: { user: name = 'root', password } = {}, ...at }: NodeWithLogin): Promise<string> {
  const key = `${at.address}:${password}`;
  const token = tokens.get(key) ?? String((await askEtcd(at, 'auth/authenticate', { name, password }))['token']);
  tokens.set(key, token);
  return token;
}

/** The codes of gRPC for a request that etcd has not applied: a lease is unknown, or a revision is not kept. */
const refusals = { notFound: 5, outOfRange: 11 } as const;

class EtcdError extends Error {
  readonly code: unknown;

  constructor({ code, message, error }: Answer) {
    super(`${String(code)} ${String(message ?? error)}`);
    this.code = code;
  }
}

export function isRefusal(error: unknown, why: keyof typeof refusals): error is Error {
  return error instanceof EtcdError && error.code === refusals[why];
}

/** A part of an answer. The gateway leaves out empty ones. */
export function fieldsOf(part: unknown): Answer {
  return isObject(part) ? part : {};
}

export function headerOf({ header }: Answer): Readonly<{ revision: number; term: number }> {
  const { revision, raft_term: term } = fieldsOf(header);
  return { revision: Number(revision), term: Number(term) };
}

/** A list of keys in an answer. `revision`: of their last change. */
export function keysIn(kvs: unknown): readonly Readonly<{ key: unknown; value: unknown; revision: number }>[] {
  return itemsOf(kvs)
    .map(fieldsOf)
    .map(({ key, value, mod_revision: revision }) => ({
      key: decoded(String(key)),
      value: decoded(String(value)),
      revision: Number(revision),
    }));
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

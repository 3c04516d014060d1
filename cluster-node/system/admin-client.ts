import { request } from 'node:http';
import { jsonOrNull } from '#foundation';
import type { Address } from '#interfaces';

export type AdminAnswer = Readonly<{ status: number; body: string }>;

/**
 * Sends a GET request to a node's administration port. Null without a complete response within `timeoutMs`: the node is down,
 * stopped, or still starting. Each request opens a connection, so that none to a dead node is reused.
 */
export function askAdmin(admin: Address, path: string, timeoutMs: number): Promise<AdminAnswer | null> {
  return exchange({ ...admin, path, method: 'GET' }, '', timeoutMs);
}

/** The JSON response to a GET request; null for a status other than 200, another format, or no response. */
export async function askAdminJson(admin: Address, path: string, timeoutMs: number): Promise<unknown> {
  const answer = await askAdmin(admin, path, timeoutMs);
  return answer?.status === 200 ? jsonOrNull(answer.body) : null;
}

/** Posts `body` as JSON. Null without a complete response within `timeoutMs`. */
export function postAdmin(admin: Address, path: string, body: object, timeoutMs: number): Promise<AdminAnswer | null> {
  return exchange({ ...admin, path, method: 'POST' }, JSON.stringify(body), timeoutMs);
}

type Question = Address & Readonly<{ path: string; method: 'GET' | 'POST' }>;

function exchange(question: Question, body: string, timeoutMs: number): Promise<AdminAnswer | null> {
  const { promise, resolve } = Promise.withResolvers<AdminAnswer | null>();
  const asked = request({ agent: false, ...question }, (response) => {
    const chunks: Buffer[] = [];
    response.on('data', (chunk: Buffer) => chunks.push(chunk));
    response.on('end', () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString() }));
    response.on('error', () => resolve(null));
  });
  asked.on('error', () => resolve(null));
  asked.end(body);
  const timer = setTimeout(() => asked.destroy(new Error('no response in time')), timeoutMs);
  return promise.finally(() => clearTimeout(timer));
}

import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { ClusterNode } from '#interfaces';
import { NotConnected } from '../../definitions/definition.ts';
import { askEtcd } from './ask-etcd.ts';

async function gateway(answer: RequestListener): Promise<ClusterNode & Readonly<{ close: () => void }>> {
  const server = createServer(answer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const close = (): void => server.close().closeAllConnections();
  onTestFinished(close);
  return {
    name: 'n1',
    index: 0,
    all: ['n1'],
    address: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    close,
  };
}

test('returns the answer to a request', async () => {
  const at = await gateway((request, response) => request.pipe(response));
  expect(await askEtcd(at, 'kv/put', { key: 'a' })).toEqual({ key: 'a' });
});

test('a refused connection is a definite failure', async () => {
  const at = await gateway(() => undefined);
  at.close();
  await expect(askEtcd(at, 'kv/put', {})).rejects.toBeInstanceOf(NotConnected);
});

test.each<[string, RequestListener, RegExp]>([
  ['an error', (_, response) => response.writeHead(503).end('{"code":14,"error":"no leader"}'), /^14 no leader$/],
  ['a closed connection', (request) => request.socket.destroy(), /hang up|ECONNRESET/],
  ['no response', () => undefined, /did not answer within/],
  ['half a response', (_, response) => response.write('{'), /did not answer within/],
])('%s leaves the outcome unknown', async (what, answer, message) => {
  const timeoutMs = what.endsWith('answer') ? 100 : 20_000;
  const error: unknown = await askEtcd(await gateway(answer), 'kv/put', {}, timeoutMs).catch((thrown) => thrown);
  expect(error).not.toBeInstanceOf(NotConnected);
  expect((error as Error).message).toMatch(message);
});

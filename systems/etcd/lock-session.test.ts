import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { HttpConnection, requestIdOf } from '#definitions';
import { waitUntil } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { lockSession } from './lock-session.ts';

const settings = { lease: '0.04', renewal: 'yes' };

/** Answers like etcd's gateway; `waitMs`: how long a client waits for the lock. `paths` grows when a request is sent. */
async function answerAsEtcd(waitMs: number): Promise<Readonly<{ at: ClusterNode; paths: () => readonly string[] }>> {
  const server = createServer(({ url }, response) => {
    setTimeout(() => response.end('{"ID":"7","key":"a2V5"}'), url === '/v3/lock/lock' ? waitMs : 0);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const send = vi.spyOn(HttpConnection.prototype, 'send');
  const paths = (): readonly string[] => send.mock.calls.map(([{ target }]) => target.replace('/v3/', ''));
  onTestFinished(() => {
    send.mockRestore();
    server.close().closeAllConnections();
  });
  const { port } = server.address() as AddressInfo;
  return { at: { name: 'n1', address: '127.0.0.1', port, index: 0, all: ['n1'] }, paths };
}

const renewals = (paths: () => readonly string[]): number =>
  paths().filter((path) => path === 'lease/keepalive').length;

test('a client renews its lease until it releases the lock', async () => {
  const { at, paths } = await answerAsEtcd(0);
  const session = lockSession(at, settings);
  await session.perform('acquire', null);
  expect(await waitUntil(() => renewals(paths) >= 2, { timeoutMs: 120_000 })).toBe(true);
  await session.perform('release', null);
  const before = renewals(paths);
  await sleep(100);
  expect(renewals(paths)).toBe(before);
});

test('a session that was closed while it waited for the lock does not renew its lease', async () => {
  const { at, paths } = await answerAsEtcd(50);
  const session = lockSession(at, settings);
  const acquired = session.perform('acquire', null);
  session.close?.();
  await acquired;
  await sleep(100);
  expect(renewals(paths)).toBe(0);
});

test('a client that has moved to another node sends its release there, and no other client does', async () => {
  const { at, paths } = await answerAsEtcd(0);
  const [first, second] = [lockSession(at, settings), lockSession(at, settings)];
  const request = (client: string, sequence: number) => ({ id: requestIdOf({ client, sequence }) });
  await first.perform('acquire', null, undefined, request('holder', 1));
  await expect(second.perform('release', null, undefined, request('other', 1))).rejects.toThrow('holds no lock');
  await second.perform('release', null, undefined, request('holder', 2));
  expect(paths().filter((path) => path.startsWith('lock/'))).toEqual(['lock/lock', 'lock/unlock']);
});

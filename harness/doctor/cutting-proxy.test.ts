import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { CuttingProxy } from './cutting-proxy.ts';

const host = '127.77.66.56';
const value = 1_718_394_013;
let port = 0;
/** The bodies that arrived at the node. */
let arrived: string[] = [];
const node = createServer((request, response) => {
  let body = '';
  request.on('data', (chunk: Buffer) => void (body += chunk.toString()));
  request.on('end', () => {
    arrived.push(body);
    response.end('done');
  });
});

beforeEach(async () => {
  arrived = [];
  await new Promise<void>((resolve) => node.listen(0, '127.0.0.1', resolve));
  port = (node.address() as AddressInfo).port;
});
afterEach(async () => {
  node.closeAllConnections();
  await new Promise((resolve) => node.close(resolve));
});

async function write(body: number): Promise<string> {
  const answer = await fetch(`http://${host}:${port}/`, { method: 'PUT', body: String(body) });
  return answer.text();
}

test('one request is cut off after it reaches the node, and other requests pass', async () => {
  await using proxy = await CuttingProxy.open({ host, target: { host: '127.0.0.1', ports: [port] }, value });
  expect(await write(1)).toBe('done');
  await expect(write(value)).rejects.toThrow('fetch failed');
  expect([proxy.arrivals, arrived]).toEqual([1, ['1', String(value)]]);
});

test('a retried request is counted again', async () => {
  await using proxy = await CuttingProxy.open({ host, target: { host: '127.0.0.1', ports: [port] }, value });
  await expect(write(value).catch(() => write(value))).rejects.toThrow('fetch failed');
  expect(proxy.arrivals).toBe(2);
});

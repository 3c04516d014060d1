import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { settingsOf } from '../../definitions/speaks/testing/settings-of.ts';
import { anyNats } from './any-nats.ts';

test.each([
  ['always', ['power']],
  ['1h', ['power']],
  ['2m1s', ['power']],
  ['120s', []],
  ['500ms', []],
])('with "sync_interval: %s", NATS has to survive %j', (interval, faults) => {
  const settings = settingsOf([{ files: { '/nats.conf': `sync_interval: ${interval}` } }]);
  expect(anyNats.promises(settings).faults ?? []).toEqual(faults);
});

test('the port for monitoring tells how a server syncs', async () => {
  await using server = createServer((_, answer) =>
    answer.end('{"config":{"sync_interval":120000000000,"sync_always":true}}'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const ports = [(server.address() as AddressInfo).port];
  const node = { name: 'a', index: 0, all: ['a'], address: '127.0.0.1', port: 0, ports, login: {}, traits: [] };
  const reported = await anyNats.askSettings?.({ ...node, peer: () => Promise.reject(new Error('alone')) });
  expect(reported).toEqual({ sync_interval: 'always' });
});

import { expect, test } from 'vitest';
import type { YamlDefinition } from '../schema/key-types.ts';
import { sendsOnlyRequests } from './sends-only-requests.ts';

const plain = {
  process: 'exec ./server {port}',
  settings: { command: 'fast' },
  register: { read: 'GET /{key}', write: 'PUT /{key} {value}' },
  actions: { compact: { request: 'POST /compact' } },
};

test('a definition with plain requests needs no traced controller', () => {
  expect(sendsOnlyRequests(plain as YamlDefinition)).toBe(true);
});

test.each([
  { client: 'python3 client.py' },
  { tls: {} },
  { eventually: 'python3 check.py' },
  { ready: { command: 'true' } },
  { actions: { compact: { command: 'true' } } },
  { headers: { 'Request-Id': '{requestId}' } },
  { register: { read: 'GET /{key|number}', write: 'PUT /{key|number} {value}' } },
  { aKeyOfTomorrow: 1 },
])('one with %j needs it', (more) => {
  expect(sendsOnlyRequests({ ...plain, ...more } as YamlDefinition)).toBe(false);
});

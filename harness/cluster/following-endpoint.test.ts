import { expect, test } from 'vitest';
import type { Endpoint, NodeAddress } from '#interfaces';
import { FollowingEndpoint } from './following-endpoint.ts';

test('a client follows its node to a new address, and sends nothing while the node has none', async () => {
  let host = '10.0.0.2';
  const events: string[] = [];
  const connect = ({ client }: NodeAddress): Endpoint => ({
    node: 'a',
    attempt: async ({ key }) => {
      events.push(`send ${key} to ${client.host}`);
      return { kind: 'ok', value: null };
    },
    [Symbol.asyncDispose]: async () => void events.push(`leave ${client.host}`),
  });
  const address = (): NodeAddress => ({ node: 'a', client: { host, port: 1 }, adminPort: null });
  const endpoint = new FollowingEndpoint({ node: 'a', address, connect, keyPrefix: '1-' });
  const attempt = { client: 'c', sequence: 1, acknowledged: 0, f: 'read', key: 'k', value: null };
  await endpoint.attempt(attempt, 100);
  host = '';
  expect(await endpoint.attempt(attempt, 100)).toMatchObject({
    kind: 'indefinite',
    error: 'a is not running',
    sent: false,
  });
  host = '10.0.0.3';
  await endpoint.attempt(attempt, 100);
  await endpoint.attempt(attempt, 100);
  expect(events).toEqual(['send 1-k to 10.0.0.2', 'leave 10.0.0.2', 'send 1-k to 10.0.0.3', 'send 1-k to 10.0.0.3']);
});

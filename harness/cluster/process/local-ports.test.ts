import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { freePort, isPortOpen } from './local-ports.ts';

test('neither the kernel nor another command can hand out the port of a node that does not listen yet', async () => {
  const port = await freePort();
  expect(await isPortOpen(port)).toBe(false);
  expect(port).toBeLessThan(32_768);
  await expect(once(createServer().listen(`\0ballotproof-port-${port}`), 'listening')).rejects.toThrow('EADDRINUSE');
});

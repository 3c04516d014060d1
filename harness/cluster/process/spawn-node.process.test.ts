import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { LineRouter } from '#interfaces';
import { spawnNode } from './spawn-node.ts';

test('a node with a router opens its standard streams by name, and its log only grows', async () => {
  const folder = testFolder('ballotproof-spawn-node-');
  const reply = Promise.withResolvers<string>();
  const attach: LineRouter['attach'] = (_node, write) => {
    write('ping\n');
    return { take: reply.resolve, end: () => reply.resolve('no reply') };
  };
  const script = 'echo one >/dev/stderr; echo two >/dev/stderr; exec cat /dev/stdin >/dev/stdout';
  const command = { file: '/bin/sh', args: ['-c', script], env: {} };
  const node = await spawnNode({ ...command, node: 'n0', logPath: join(folder, 'node.log'), router: { attach } });
  const text = await reply.promise;
  node.signal('SIGKILL');
  await node.logged;
  expect([text, await node.lines()]).toEqual(['ping\n', ['one', 'two']]);
});

test('npm in a node does not look for its own updates', async () => {
  const logPath = join(testFolder('ballotproof-spawn-node-'), 'node.log');
  const args = ['-c', 'echo "$npm_config_update_notifier"'];
  const node = await spawnNode({ file: '/bin/sh', args, env: {}, node: 'n1', logPath });
  await node.logged;
  expect(await node.lines()).toEqual(['false']);
});

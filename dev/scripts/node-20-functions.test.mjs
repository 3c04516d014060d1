import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { AsyncStack, SyncStack } from './node-20-functions.mjs';

test.each([
  [SyncStack, Symbol.dispose],
  [AsyncStack, Symbol.asyncDispose],
])('a stack disposes the last thing first, once, and also after an error (%#)', async (Stack, dispose) => {
  const order = [];
  const stack = new Stack();
  stack.use({ [Symbol.dispose]: () => order.push('first') });
  stack.use(undefined);
  stack.defer(() => JSON.parse('not JSON'));
  stack.defer(() => order.push('last'));
  await expect(async () => stack[dispose]()).rejects.toThrow(SyntaxError);
  await stack[dispose]();
  expect([order, stack.disposed]).toEqual([['last', 'first'], true]);
});

test('the command starts on a Node without disposable stacks', () => {
  const without = 'data:text/javascript,delete globalThis.DisposableStack;delete globalThis.AsyncDisposableStack';
  const bin = fileURLToPath(new URL('../../bin/ballotproof.mjs', import.meta.url));
  const { status, stderr } = spawnSync(process.execPath, ['--import', without, bin, '--version'], { encoding: 'utf8' });
  expect(status, stderr).toBe(0);
});

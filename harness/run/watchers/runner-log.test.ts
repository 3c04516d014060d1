import { expect, test } from 'vitest';
import { isTakenPort } from './runner-log.ts';

const ofEngine = (message: string): Error => Object.assign(new Error(message), { code: 'ENGINE_FAILED' });

test.each([
  [ofEngine('Bind for 127.0.0.1:32768 failed: port is already allocated'), true],
  [new Error('no start', { cause: ofEngine('listen tcp4 127.0.0.1:32768: bind: address already in use') }), true],
  [ofEngine('no such runtime'), false],
  [new Error('n1 has logged "bind: address already in use"'), false],
])('only the engine can tell that another process has taken a port: %s', (error, expected) => {
  expect(isTakenPort(error)).toBe(expected);
});

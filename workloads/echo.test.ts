import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { echo } from './echo.ts';

test.each([
  ['n1 is down', 'valid'],
  ['interrupted', 'valid'],
  ['the backend is down', 'invalid'],
])('without a fault, an echo through n1 that ends with "%s" is %s', async (error, kind) => {
  const ops = (['invoke', 'ok', 'invoke', 'info'] as const).map(
    (type, index): Op => ({
      index,
      process: 0,
      type,
      f: 'echo',
      value: 'hi',
      node: 'n1',
      timeNs: index,
      ...(type === 'info' && { error }),
    }),
  );
  const { check } = echo;
  expect(
    typeof check === 'function' && (await check(ops, { timeLimitMs: 1000, signal: new AbortController().signal })).kind,
  ).toBe(kind);
});

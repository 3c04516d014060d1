import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { commandOn, unpackedPath } from './portable-paths.ts';

test.each([
  [resolve('store/set/1'), 'store/set/1'],
  [resolve('my store/1'), "'my store/1'"],
  [resolve('-store/1'), './-store/1'],
  ['/elsewhere/1', '/elsewhere/1'],
])('a command names its path from the working directory (case %#)', (path, shown) => {
  expect(commandOn('replay', path)).toBe(`npx ballotproof replay ${shown}`);
});

test('a path of another machine leads into the unpacked results, but not to any file of that name', () => {
  const path = '/runner/results/set/1/test.yaml';
  expect(unpackedPath(path, (one) => one === 'store/set/1/test.yaml')).toBe('store/set/1/test.yaml');
  expect(unpackedPath(path, (one) => one === 'test.yaml')).toBe(path);
  expect(unpackedPath(path, () => true)).toBe(path);
});

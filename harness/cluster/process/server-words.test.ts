import { expect, test } from 'vitest';
import { serverWords } from './server-words.ts';

/** Each server is its folder, its program and its arguments. */
test.each([
  ['/app node a.js', '/ node /app/a.js', true],
  ['/app node a.js', '/app node ./a.js', true],
  ['/v1 node a.js', '/v2 node a.js', false],
  ['/v1 python -m kv', '/v2 python -m kv', false],
  ['/ /v1/kv', '/ /v2/kv', false],
  ['/ /kv --sync', '/ /kv', false],
  ['/ /kv 10.0.0.1:40001', '/ /kv 10.0.1.1:40002', true],
])('in one image, "%s" and "%s" are alike: %s', (one, other, answer) => {
  const [own, others] = [one, other].map((text) => {
    const [folder = '', program = '', ...words] = text.split(' ');
    return serverWords([{ folder, program, words }], { isInImage: true });
  });
  expect(own === others).toBe(answer);
});

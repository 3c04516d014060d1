import { expect, test } from 'vitest';
import { withoutHeaders } from './container-output.ts';

test('engine stream headers are stripped from container output', () => {
  const part = (text: string): Buffer =>
    Buffer.concat([Buffer.from([1, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
  expect(withoutHeaders(Buffer.concat([part('one\n'), part('two\n')])).toString()).toBe('one\ntwo\n');
  expect(withoutHeaders(Buffer.alloc(0)).toString()).toBe('');
});

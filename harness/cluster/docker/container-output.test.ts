import { expect, test } from 'vitest';
import { stampedLines, withoutHeaders } from './container-output.ts';

test('engine stream headers are stripped from container output', () => {
  const part = (text: string): Buffer =>
    Buffer.concat([Buffer.from([1, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
  expect(withoutHeaders(Buffer.concat([part('one\n'), part('two\n')])).toString()).toBe('one\ntwo\n');
  expect(withoutHeaders(Buffer.alloc(0)).toString()).toBe('');
});

test.each([true, false])('the time stamps of the engine are taken out of the lines (terminal: %s)', (hasTerminal) => {
  const one = '1970-01-01T00:00:01.000000000Z ';
  const two = '1970-01-01T00:00:02.500000000Z ';
  const parts = [`${one}${two}own stamp\n`, `${two}long `, `${two}line\n`, 'no stamp'];
  const header = (text: string): number[] => (hasTerminal ? [] : [1, 0, 0, 0, 0, 0, 0, text.length]);
  const output = Buffer.concat(parts.flatMap((text) => [Buffer.from(header(text)), Buffer.from(text)]));
  expect(stampedLines(output, hasTerminal)).toEqual([
    { text: `${two}own stamp\n`, unixMs: 1000 },
    { text: 'long line\n', unixMs: 2500 },
    { text: 'no stamp', unixMs: null },
  ]);
});

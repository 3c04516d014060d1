import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { framedOutput } from './framed-output.ts';
import { wholeLines } from './saved-output.ts';

test.each([7, 100_000])('the lines of a terminal lose the time stamps of the engine (chunks of %d)', async (size) => {
  const [one, two] = ['1970-01-01T00:00:01.000000000Z ', '1970-01-01T00:00:02.500000000Z '];
  const long = 'x'.repeat(16 * 1024);
  const output = `${one}${two}own stamp\r\n${two}${long}${two}end\r\n${two}unfinished`;
  const chunks = Array.from({ length: Math.ceil(output.length / size) }, (_, at) =>
    Buffer.from(output.slice(at * size, (at + 1) * size)),
  );
  const lines = [];
  for await (const more of wholeLines(framedOutput(Readable.from(chunks)))) lines.push(...more);
  expect(lines).toEqual([
    { text: `${two}own stamp\r\n`, unixMs: 1000 },
    { text: `${long}end\r\n`, unixMs: 2500 },
    { text: 'unfinished\n', unixMs: 2500 },
  ]);
});

import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { wholeLines } from './saved-output.ts';

function part(source: number, content: Buffer | string): Buffer {
  const header = Buffer.from([source, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(Buffer.byteLength(content), 4);
  return Buffer.concat([header, Buffer.from(content)]);
}

test.each([1, 5, 1000])('lines are joined again from parts that arrive in chunks of %i bytes', async (size) => {
  const line = Buffer.from('pässword\nlast');
  const stamped = (bytes: Buffer): Buffer => Buffer.concat([Buffer.from('2026-01-02T03:04:05.678000000Z '), bytes]);
  const all = Buffer.concat([
    part(1, stamped(line.subarray(0, 2))),
    part(2, 'between\n'),
    part(1, stamped(line.subarray(2))),
  ]);
  const chunks = Array.from({ length: Math.ceil(all.length / size) }, (_, at) =>
    all.subarray(at * size, (at + 1) * size),
  );
  const pieces: string[] = [];
  for await (const piece of wholeLines(Readable.from(chunks))) pieces.push(...piece.map(({ text }) => text));
  expect(pieces.join('')).toBe('between\npässword\nlast\n');
  expect(pieces.filter((piece) => !piece.endsWith('\n'))).toEqual([]);
});

test('a very long line is not held in memory', async () => {
  const parts = Array.from({ length: 256 }, () => part(1, 'x'.repeat(2 ** 14)));
  const lengths: number[] = [];
  for await (const piece of wholeLines(Readable.from(parts), { PASSWORD: 'open-sesame' }))
    lengths.push(...piece.map(({ text }) => text.length));
  expect(Math.max(...lengths)).toBeLessThan(2 ** 21);
  expect(lengths.reduce((sum, length) => sum + length)).toBe(2 ** 22 + 1);
});

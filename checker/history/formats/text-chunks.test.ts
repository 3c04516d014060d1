import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { textChunks } from './text-chunks.ts';

const directory = suiteFolder('text-chunks-');

const chunk = 'a'.repeat(2 ** 16);

async function textOf(bytes: Uint8Array): Promise<string> {
  const path = join(directory, 'text');
  writeFileSync(path, bytes);
  let text = '';
  for await (const piece of textChunks(path)) text += piece;
  return text;
}

test.each([
  { name: 'a character that two chunks share', text: `${chunk.slice(1)}é${chunk}${chunk}` },
  { name: 'a byte order mark after a chunk of ASCII', text: `${chunk}\uFEFFb` },
])('$name is kept', async ({ text }) => {
  expect((await textOf(Buffer.from(text))) === text).toBe(true);
});

test('an unfinished character before a chunk of ASCII is refused', async () => {
  const bytes = Buffer.concat([Buffer.from(chunk.slice(1)), Buffer.of(0xc3), Buffer.from(chunk), Buffer.of(0xa9)]);
  await expect(textOf(bytes)).rejects.toThrow('invalid bytes');
});

test('UTF-16 is read with its mark, and refused by that name without it', async () => {
  expect(await textOf(Buffer.from('\uFEFF{"é":1}', 'utf16le'))).toBe('{"é":1}');
  await expect(textOf(Buffer.from('{"é":1}', 'utf16le'))).rejects.toThrow('UTF-16 without a byte order mark');
});

test.each(['\u001b[38;2;255;0;0m', '\u001b[K', '\u001b(B'])('%j is removed wherever a chunk ends', async (mark) => {
  for (let before = 0; before <= mark.length; before += 1)
    expect((await textOf(Buffer.from(`${chunk.slice(before)}${mark}1b`))).slice(-3)).toBe('a1b');
});

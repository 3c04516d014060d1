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

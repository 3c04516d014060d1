import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { GrowingFile } from './growing-file.ts';

test('little of the text waits in memory, and the file has its name only when it is whole', () => {
  const path = join(testFolder('growing-'), 'nodes', 'file');
  const file = new GrowingFile(path);
  const lines = Array.from({ length: 200_000 }, (_, number) => `line ${number}\n`);
  for (const line of lines) file.append(line);
  const text = lines.join('');
  expect(text.length - statSync(`${path}.part`).size).toBeLessThan(300_000);
  expect(existsSync(path)).toBe(false);
  file.finish();
  file.finish();
  expect(readFileSync(path, 'utf8') === text).toBe(true);
});

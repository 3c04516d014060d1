import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { givenLines } from './given-lines.ts';

const folder = suiteFolder('given-');
writeFileSync(join(folder, 'read.txt'), 'curl localhost/b\n');
const piped = (text: string) => () => Readable.from([Buffer.from(text)], { objectMode: false });

test('a line comes from standard input, from a file or from the argument', async () => {
  expect(await givenLines({ write: '-', read: 'read.txt' }, folder, piped('curl localhost/a'))).toEqual({
    write: 'curl localhost/a',
    read: 'curl localhost/b\n',
  });
  expect(await givenLines({ write: 'curl localhost/c' }, folder, piped(''))).toEqual({ write: 'curl localhost/c' });
});

test('the prompt reads until the quotes are closed and no backslash ends the line', async () => {
  const output = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => output.mockRestore());
  const line = `curl localhost \\\n  -H $'A: it\\'s' -d '{\n\n"a": 1}' # it's all\n`;
  const terminal = Object.assign(new PassThrough(), { isTTY: true });
  terminal.write(line.replaceAll('\n', '\r'));
  expect(await givenLines({ write: '-' }, folder, () => terminal)).toEqual({ write: line });
});

test.each([
  [{ read: '-' }, '', /--read needs --write/],
  [{ write: '-', read: '-' }, '', /only one line/],
  [{ write: '-' }, '\n', /no line came from standard input/],
  [{ write: 'missing.txt' }, '', /cannot be read/],
  [{ write: '-' }, 'a'.repeat(2 ** 21), /more than 1 MiB/],
])('refuses %j', async (given, input, message) => {
  await expect(givenLines(given, folder, piped(input))).rejects.toThrow(message);
});

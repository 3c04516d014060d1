import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { type Contents, contentsOf, writtenPlaces } from './written-places.ts';

/** The places after three states of a folder, each with the files that have changed. */
async function placesAfter(...states: readonly Readonly<Record<string, string>>[]): Promise<readonly string[]> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'places-'));
  const seen: Contents[] = [];
  for (const files of states) {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text, 'latin1');
    seen.push(await contentsOf(folder.path, () => false));
  }
  const [first = new Map(), second = first, last = first] = seen;
  return writtenPlaces(first, second, last).map(({ path, at }) => `${basename(path)} ${at}`);
}

test.each(['\0', '\xff', 'unused'])('space that is filled with %j is spared, also in a new file', async (fill) => {
  const log = (text: string) => ({ log: text + fill.repeat(70_000).slice(text.length) });
  expect(await placesAfter(log('0123'), log('012345678'), log('0123456789'))).toEqual(['log 6']);
  expect(await placesAfter({}, log('01234'), log('0123456789'))).toEqual([expect.stringMatching(/^log \d$/)]);
});

test('an old file is spared, and so is the last write', async () => {
  expect(await placesAfter({ old: 'abcdef', log: 'a' }, { log: 'abcd' }, { other: 'x' })).toEqual([]);
});

test('a log comes before a file that is overwritten', async () => {
  const states = [
    { pages: '....', wal: 'a' },
    { pages: '1.2.', wal: 'ab' },
    { pages: '1.3.', wal: 'abc' },
  ];
  expect(await placesAfter(...states)).toEqual(['wal 1', 'pages 0']);
});

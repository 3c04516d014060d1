import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { maskInStore, storeEssential, storeJson, storeStream, storeText, storeWhole } from './store-door.ts';

const token = 'open-4711-sesame';

test.each<[string, (path: string, text: string) => unknown, string]>([
  ['a text', storeText, 'got [TOKEN]'],
  ['a whole text', storeWhole, 'got [TOKEN]'],
  ['JSON', storeJson, '"got [TOKEN]"\n'],
  ['a line of a journal', (path, text) => storeEssential(path, text, { flag: 'a' }), 'got [TOKEN]'],
  ['a stream', (path, text) => storeStream(path, [text, Buffer.from(text)]), 'got [TOKEN]got ****************'],
  ['nothing that has to be exact', (path, text) => storeText(path, text, { isExact: true }), `got ${token}`],
])('the door masks %s', async (_, write, expected) => {
  const store = testFolder('store-door-');
  maskInStore(join(store, 'tries'), { TOKEN: token }, '{}');
  await write(join(store, 'file'), `got ${token}`);
  expect(readFileSync(join(store, 'file'), 'utf8')).toBe(expected);
});

test('it leaves the words, names and numbers on which a verdict depends, and other folders', () => {
  const [store, other] = [testFolder('store-door-'), testFolder('store-door-')];
  maskInStore(store, { WORD: 'stale-read', NAME: 'primary-1', NUMBER: '12345678', TOKEN: token }, '["primary-1"]');
  const texts = new Map([
    [join(store, 'file'), 'stale-read on primary-1 at 12345678'],
    [join(other, 'file'), token],
  ]);
  for (const [path, text] of texts) storeText(path, text);
  expect(Array.from(texts.keys(), (path) => readFileSync(path, 'utf8'))).toEqual([...texts.values()]);
});

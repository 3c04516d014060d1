import { appendFileSync, closeSync, existsSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { AssertionFiles, withAssertionVariables } from './assertion-files.ts';

function failure(message: string): string {
  const record = { message, assert_type: 'always', must_hit: true, hit: true, condition: false, details: 'hunter22' };
  return `${JSON.stringify({ antithesis_assert: record })}\n`;
}

function node() {
  const root = testFolder('assertion-files-');
  const folder = join(root, 'assertions');
  const files = new AssertionFiles({ node: 'n1', folder, secrets: { PASSWORD: 'hunter22' }, isSimulated: false });
  onTestFinished(() => {
    files[Symbol.dispose]();
  });
  const variables = withAssertionVariables(folder, { ANTITHESIS_SDK_LOCAL_OUTPUT: '/its/own' });
  /** Like an SDK, it truncates the file, and writes at a position of its own. */
  const startSdk = (): ((text: string) => void) => {
    const file = openSync(variables['ANTITHESIS_SDK_LOCAL_OUTPUT'] ?? '', 'w');
    onTestFinished(() => closeSync(file));
    return (text) => void writeSync(file, text);
  };
  const seen = (): readonly string[] => {
    const { assertions, assertionGaps } = files.read();
    return [...assertions.map(({ message }) => message), ...assertionGaps.map(({ code }) => `(${code})`)];
  };
  return { folder, files, startSdk, seen };
}

test('the assertions of all starts are kept, without secrets, and their files are removed', () => {
  const { folder, files, startSdk } = node();
  startSdk()(`{"own":"${'x'.repeat(65_500)}"}\n${failure('across two chunks')}`);
  files.noteExit();
  startSdk()(failure('torn').slice(0, -4));
  writeFileSync(join(folder, 'sdk.jsonl'), failure('of a script').repeat(2));
  const { assertions, assertionGaps } = files.read();
  expect(assertions.map(({ message, details }) => `${message} ${details}`)).toEqual([
    'across two chunks "[PASSWORD]"',
    'of a script "[PASSWORD]"',
  ]);
  expect(assertionGaps).toEqual([{ node: 'n1', code: 'unclear', text: expect.stringContaining('"[PASSWORD]') }]);
  files[Symbol.dispose]();
  files.noteExit(); // an exit may be seen late
  expect(existsSync(folder)).toBe(false);
});

test('a record is copied as it is written, and a later process gets a file of its own', async () => {
  const { folder, startSdk, seen } = node();
  const server = startSdk();
  server(failure('first'));
  await expect.poll(() => readFileSync(join(folder, 'whole.jsonl'), 'utf8')).toContain('first');
  server(failure('second'));
  startSdk()(failure('a tool').repeat(3));
  expect(seen()).toEqual(['first', 'second', 'a tool']);
});

test('processes that start at once share a file, and the remains of a known record do no harm', () => {
  const { files, startSdk, seen } = node();
  const one = startSdk();
  const other = startSdk();
  one(failure('the longer one'));
  files.noteExit();
  other(failure('short'));
  expect(seen()).toEqual(['the longer one', 'short']);
});

test('a record that is erased before it is read is a gap', () => {
  const { startSdk, seen } = node();
  const server = startSdk();
  server(failure('erased'));
  startSdk();
  server(failure('later'));
  expect(seen()).toEqual(['later', '(lost)']);
});

test('a script may truncate its file after a record was copied', () => {
  const { folder, files, seen } = node();
  appendFileSync(join(folder, 'sdk.jsonl'), failure('first'));
  files.noteExit();
  writeFileSync(join(folder, 'sdk.jsonl'), JSON.stringify(JSON.parse(failure('second')), null, 2));
  expect(seen()).toEqual(['first', 'second']);
});

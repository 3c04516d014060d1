import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { checkFile } from './check-file.ts';
import { tableOfOps } from './history/table-rows.ts';
import { jsonLines } from './history/write-table.ts';
import { randomHistory } from './testing/random-history.ts';

let directory = '';
let path = '';
beforeEach(() => {
  directory = testFolder('check-');
  path = join(directory, 'history');
});

const event = (process: number, type: string, f: string, value = 'nil'): string =>
  `{:process ${process} :type :${type} :f :${f} :value ${value}}\n`;
const pushed = event(0, 'invoke', 'push', '1') + event(0, 'ok', 'push', '1') + event(0, 'invoke', 'pop');

test.each([
  ['stack', 'valid', `${pushed}${event(0, 'ok', 'pop', '1')}`],
  ['stack', 'invalid', `${pushed}${event(0, 'ok', 'pop', '2')}`],
  ['register', 'unknown', event(0, 'invoke', 'write', '1') + event(0, 'fail', 'write', '1')],
  ['register', 'invalid', event(0, 'invoke', 'read') + event(0, 'ok', 'read', '5')],
  ['list-append', 'invalid', event(0, 'invoke', 'txn', '[[:r 1 nil]]') + event(0, 'ok', 'txn', '[[:r 1 [7]]]')],
])('the %s model is inferred from the history, and the verdict is %s', async (model, kind, text) => {
  await writeFile(path, text);
  const { verdict, file } = await checkFile(path);
  expect(verdict).toMatchObject({ model, kind });
  expect(file).toMatchObject({ format: 'edn', tornTail: false });
});

test.each([
  ['no history', 'hello', {}, { name: 'HistoryError', code: 'HISTORY_MALFORMED', line: 1 }],
  ['functions of which no model speaks', event(0, 'invoke', 'dance'), {}, { name: 'ModelError' }],
  ['an unknown model', pushed, { model: 'stak' }, { name: 'ModelError' }],
  ['a consistency of what is no transaction', pushed, { consistency: 'serializable' }, { name: 'ModelError' }],
  [
    'an order in time where none is told',
    'w 0 1\n=====\nr 0 1\n',
    { consistency: 'strict-serializable' },
    { name: 'ModelError' },
  ],
  ['an unknown consistency', 'w 0 1\n=====\nr 0 1\n', { consistency: 'serialisable' }, { name: 'ModelError' }],
])('%s is rejected with the same error as without a worker thread', async (_what, text, options, error) => {
  await writeFile(path, text);
  await expect(checkFile(path, options)).rejects.toMatchObject(error);
});

test('a history with malformed transactions is rejected with the file and position', async () => {
  await writeFile(path, event(0, 'invoke', 'txn', '[[:r 1 nil]]') + event(0, 'ok', 'txn', '7'));
  await expect(checkFile(path, { model: 'rw-register' })).rejects.toThrow(
    `${path}: event 0, counted from 0, of process 0`,
  );
});

test('an aborted check returns unknown and says so', async () => {
  const hard = randomHistory({
    seed: 1,
    clients: 30,
    keys: 1,
    operations: 3000,
    values: 3,
    crashPercent: 5,
    wrongReadPercent: 1,
  });
  await writeFile(path, [...jsonLines(tableOfOps(hard))].join(''));
  const stopping = new AbortController();
  const calledOff = checkFile(path, { signal: stopping.signal });
  stopping.abort();
  expect((await calledOff).verdict).toMatchObject({
    kind: 'unknown',
    reasons: ['The check was stopped before it finished.'],
  });
});

test('a history that cannot fit in memory is rejected before it is read', async () => {
  const value = (n: number): string => JSON.stringify([['append', n % 100, n]]);
  const lines = Array.from(
    { length: 20_000 },
    (_, n) => `{"process":${n},"type":"invoke","f":"txn","value":${value(n)}}\n`,
  );
  await writeFile(path, `${lines.join('')}this is no event\n${lines[0]}`);
  const limit = { memoryLimitBytes: 2 ** 20 };
  expect((await checkFile(path, limit)).verdict).toMatchObject({
    kind: 'unknown',
    reasons: [expect.stringMatching(/^The history needs more than \d+ MB of memory, and the limit is 1 MB\./)],
  });
  await expect(checkFile(path)).rejects.toMatchObject({ name: 'HistoryError' });
});

test('a history that runs out of memory is unknown, with a suggested fix', async () => {
  const lines = Array.from({ length: 20_000 }, (_, process) => event(process, 'invoke', 'read'));
  await writeFile(path, gzipSync(lines.join(''))); // the size of a compressed history is not known in advance
  const { verdict, file } = await checkFile(path, { memoryLimitBytes: 2 ** 20 });
  expect([verdict.kind, file]).toEqual(['unknown', null]);
  expect(JSON.stringify(verdict)).toContain('needed more than 1 MB of memory. Raise the memory limit');
});

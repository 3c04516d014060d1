import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Secrets } from '#foundation';
import { testFolder } from '#foundation/testing';
import { maskInStore } from './store-door.ts';
import { StoredHistory } from './stored-history.ts';

function stored(secrets: Secrets, parts: Partial<Op>): Op {
  const store = testFolder('stored-history-');
  maskInStore(store, secrets, '{}');
  using history = new StoredHistory(join(store, 'history.jsonl'), secrets);
  history.append({ index: 0, process: 0, type: 'ok', f: 'read', value: null, timeNs: 847_193, ...parts });
  return JSON.parse(readFileSync(join(store, 'history.jsonl'), 'utf8')) as Op;
}

test.each<[Secrets[string], unknown, unknown]>([
  ['xq7', ['xq7', 'axq7'], ['[PIN]', 'axq7']],
  ['847193', [847_193, 8_471_930], ['[PIN]', 8_471_930]],
  ['84719305', { count: 84_719_305 }, { count: '[PIN]' }],
  [{ value: 'dragon', kind: 'short' }, ['password=dragon', 'dragon'], ['password=[PIN]', 'dragon']],
  [{ value: '4711', kind: 'short', isDeclared: true }, [4711], [4711]],
])('with the secret %j, the value %j is stored as %j', (secret, value, expected) => {
  expect(stored({ PIN: secret }, { value })).toMatchObject({ value: expected, timeNs: 847_193 });
});

test('the evidence of a fault and an error are masked too', () => {
  const token = 'open-4711-sesame';
  const op = stored({ TOKEN: token }, { process: 'nemesis', value: token, error: token });
  expect(op).toMatchObject({ value: '[TOKEN]', error: '[TOKEN]' });
});

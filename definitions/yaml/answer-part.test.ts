import { expect, test } from 'vitest';
import { literalIn, parseAnswerPart, valueIn } from './answer-part.ts';

function valueOf(part: string, body: string, read = valueIn): unknown {
  const parsed = parseAnswerPart(part);
  if (parsed === null) throw new Error(`${part} is no part`);
  return read({ status: 200, headers: { etag: '"7"' }, body }, parsed);
}

test.each([
  ['.', '5\n', 5],
  ['.', '', null],
  ['.', 'true', true],
  ['.', 'no such key', 'no such key'],
  ['node.value', '{"node":{"value":"5"}}', 5],
  ['.', '"3/8 3/8 "\n', '3/8 3/8 '],
  ['.', '3/8 3/8 \r\n', '3/8 3/8 '],
  ['value', '{"value":" a b "}', ' a b '],
  ['node.value', '{"error":1}', null],
  ['0.Value base64', '[{"Value":"NQ=="}]', 5],
  ['[0].Value | base64', '[{"Value":"NQ=="}]', 5],
  ['0.Value', '[]', null],
  ['header ETag', '', '"7"'],
])('%s of %j', (part, body, expected) => {
  expect(valueOf(part, body)).toEqual(expected);
});

test.each([
  ['hash', '{"hash":"31e4"}', '31e4'],
  ['hash', '{"hash":"77e900"}', '77e900'],
  ['hash', '{"hash":77e900}', '77e900'],
  ['hash', '{"hash":"null"}', 'null'],
  ['hash', '{"hash":12}', 12],
  ['tag', String.raw`{"tag":"\"a\""}`, '"a"'],
  ['tag', '{"tag":1700000000.123456789}', '1700000000.123456789'],
  ['tag base64', '{"tag":"MS4w"}', '1.0'],
  ['.', '31e4\n', '31e4'],
  ['.', '007\n', '007'],
  ['.', '7\n', 7],
])('%s of %j keeps its spelling', (part, body, expected) => {
  expect(valueOf(part, body, literalIn)).toBe(expected);
});

test('other strings do not select a part', () => {
  expect(parseAnswerPart('the value')).toBeNull();
  expect(parseAnswerPart('')).toBeNull();
});

import { expect, test } from 'vitest';
import { parseJsonText } from './json-text.ts';

test.each([
  '{"a":{"a":1},"b":[{"a":1},{"a":"a"}],"c":"a"}',
  String.raw`["a","a",{"x":"}","y":"{\"x\":"}]`,
  '{"a":"b","b":"a","":{"":[]}}',
  '7',
  '[1.5e3,-0,9007199254740993]',
  '{"a":1,"a":1}',
])('%s is read like JSON', (text) => {
  expect(parseJsonText(text)).toEqual(JSON.parse(text));
});

test('a byte order mark is ignored', () => {
  expect(parseJsonText('\uFEFF{"a":1}')).toEqual({ a: 1 });
});

test.each([
  ['{"x":[{"a":1,"b":{"a":1},"a" : 2}]}', 'a'],
  ['{"a":{"b":1},"c":"{","a":{}}', 'a'],
  [String.raw`{"a":1,"\u0061":2}`, 'a'],
  [String.raw`{"\"":1,"\"":2}`, '"'],
])('%s is rejected because a key has two values', (text, key) => {
  expect(() => parseJsonText(text)).toThrow(SyntaxError);
  expect(() => parseJsonText(text)).toThrow(`Duplicate key '${key}'`);
});

test('invalid JSON is rejected with its line', () => {
  expect(() => parseJsonText('{\r\n"a":1,\r\n}')).toThrow(SyntaxError);
  expect(() => parseJsonText('{\r\n"a":1,\r\n}')).toThrow("key expected but got '}' in line 3");
});

import { expect, test } from 'vitest';
import { JsonReader } from './json-reader.ts';

class FileError extends Error {}
const file = new JsonReader(
  { name: 'a', sizes: [1, 2.5], limits: { low: -1 }, text: 'x'.repeat(80) },
  'the file',
  FileError,
);

test('valid values are returned', () => {
  const field = file.fields(['name', 'sizes', 'limits', 'text']);
  expect(field('name').text()).toBe('a');
  expect(field('name').oneOf(['a', 'b'])).toBe('a');
  expect(field('sizes').list((size) => size.number())).toEqual([1, 2.5]);
  expect(
    field('limits')
      .entries()
      .map(([key, limit]) => [key, limit.wholeNumberFrom(-1, 1)]),
  ).toEqual([['low', -1]]);
  expect(
    field('limits')
      .field('high')
      .optional((high) => high.number()),
  ).toBeUndefined();
});

test.each([
  [() => file.fields(['name', 'size', 'limits', 'text']), 'the file has the unknown key "sizes"; did you mean "size"?'],
  [() => file.field('names').text(), 'the file: names is missing; it must be a string'],
  [() => file.field('toString').text(), 'the file: toString is missing; it must be a string'],
  [() => file.field('name').number(), 'the file: name must be a number, not "a"'],
  [() => file.field('name').field('first'), 'the file: name must be an object, not "a"'],
  [() => file.field('name').oneOf(['b', 'c']), 'the file: name must be one of b, c, not "a"'],
  [() => file.field('limits').list(() => null), 'the file: limits must be a list, not {"low":-1}'],
  [
    () => file.field('limits').field('low').numberFrom(0, 9),
    'the file: limits.low must be a number from 0 to 9, not -1',
  ],
  [
    () => file.field('sizes').list((size) => size.wholeNumberFrom(0, 9)),
    'the file: sizes[1] must be a whole number from 0 to 9, not 2.5',
  ],
  [() => file.field('text').number(), `the file: text must be a number, not "${'x'.repeat(58)}…`],
])('%s is rejected with the position, the expected value and the actual value', (read, message) => {
  expect(read).toThrow(FileError);
  expect(read).toThrow(message);
});

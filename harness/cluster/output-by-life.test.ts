import { expect, test } from 'vitest';
import { OutputByLife } from './output-by-life.ts';

test.each([
  ['a whole line is not repeated', ['a\nb\n', 'a\nb\nc\n'], ['1: a b', '2:  c']],
  ['a cut line and its continuation stay apart', ['a\nb', 'a\nbc\nd\n'], ['1: a b', '2:  d']],
  ['so they do if the engine has ended the cut line', ['a\nb\n', 'a\nbc\nd\n'], ['1: a b', '2:  d']],
  ['a file that is begun anew keeps its earlier lines', ['a\nb\n', 'c\nd\n'], ['1: a b', '1: c d']],
])('%s', (_, outputs, lives) => {
  const output = new OutputByLife();
  for (const text of outputs) output.add(Buffer.from(text));
  expect(output.lives.map(({ firstLine, lines }) => `${firstLine}: ${lines.join(' ')}`)).toEqual(lives);
});

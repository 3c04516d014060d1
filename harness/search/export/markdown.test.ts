import { expect, test } from 'vitest';
import { code, fenced, inline } from './markdown.ts';

test('plain words stay as they are', () => {
  const sentence = 'Stale read on n2: "r1" was null (after 1.4 s), with log_size=2.';
  expect(inline(sentence)).toBe(sentence);
});

test.each([
  '@ann',
  '#12',
  'GH-12',
  '<img>',
  '**b**',
  '_i_',
  '[a](b)',
  'https://a.b',
  'www.a.b',
  ':tada:',
  '&lt;',
  '$x$',
  'a\\',
])('%s becomes code', (word) => expect(inline(`said ${word} twice`)).toBe(`said \`${word}\` twice`));

test('no text ends its line, its code or its fence', () => {
  expect(inline('a\n# b')).toBe('a `#` b');
  expect(code('`` @ann `')).toBe('``` `` @ann ` ```');
  expect(fenced(['````', '\u001b[2J'])).toBe('`````text\n````\n\\u001b[2J\n`````');
});

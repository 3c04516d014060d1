import { expect, test } from 'vitest';
import { decodedText } from './decoded-text.ts';

const text = 'name: Zürich 😀\r\n';

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`)],
  ['UTF-16 with a mark', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16 with a mark and the high byte first', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('%s is read', (_, bytes) => {
  expect(decodedText(bytes, 'a.yaml')).toBe(text);
});

test('UTF-16 without a mark is refused by that name', () => {
  for (const bytes of [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()])
    expect(() => decodedText(bytes, 'a.yaml')).toThrow('a.yaml looks like UTF-16 without a byte order mark; save it');
});

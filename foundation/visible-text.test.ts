import { expect, test } from 'vitest';
import { visibleText } from './visible-text.ts';

test.each([
  ['an escape sequence', '\u001b[2Jgone', String.raw`\u001b[2Jgone`],
  ['a carriage return', 'VALID\rINVALID', String.raw`VALID\u000dINVALID`],
  ['a C1 control character', '\u009b31m', String.raw`\u009b31m`],
  ['a reversed text', 'n1\u202e1n', String.raw`n1\u202e1n`],
  ['an isolate', '\u2066a\u2069', String.raw`\u2066a\u2069`],
])('%s is visible', (_what, text, visible) => {
  expect(visibleText(text)).toBe(visible);
});

test('newlines, tabs and letters of all scripts are unchanged', () => {
  const text = 'a\tb\nשלום, café, 東京, 🗳️\n';
  expect(visibleText(text)).toBe(text);
});

test('JSON keeps its meaning', () => {
  const value = { 'n\u202e1': ['\u009b', '\u001b', '"'] };
  const json = visibleText(JSON.stringify(value));
  expect(json).not.toMatch(/[\u0080-\u009f\u202e]/);
  expect(JSON.parse(json)).toEqual(value);
});

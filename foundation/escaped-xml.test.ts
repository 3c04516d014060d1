import { expect, test } from 'vitest';
import { escapedXml } from './escaped-xml.ts';

test('escaped text cannot close a tag, an attribute or a document', () => {
  expect(escapedXml('<b a="1">&')).toBe('&lt;b a=&quot;1&quot;&gt;&amp;');
  expect(escapedXml('a\u0000\ud800\uffff\u202e')).toBe(String.raw`a\u0000\ud800\uffff\u202e`);
  expect(escapedXml('café 🗳️\n')).toBe('café 🗳️\n');
});

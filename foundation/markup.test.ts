import { expect, test } from 'vitest';
import { markup, trusted } from './markup.ts';

test('a value cannot close a tag, an attribute or a document', () => {
  expect(markup`<p title="${'"><b>'}">${'</p>&'}</p>`.text).toBe('<p title="&quot;&gt;&lt;b&gt;">&lt;/p&gt;&amp;</p>');
  expect(markup`${'a\u0000\ud800\uffff\u202e'}`.text).toBe(String.raw`a\u0000\ud800\uffff\u202e`);
  expect(markup`${'café 🗳️\n'}`.text).toBe('café 🗳️\n');
});

test('markup is inserted as it is, and so is never escaped twice', () => {
  expect(markup`<p>${markup`<b>${'&'}</b>`}${trusted('<br>')}</p>`.text).toBe('<p><b>&amp;</b><br></p>');
});

test('a list has one item a line, at any depth, without null and false', () => {
  expect(markup`${[0, null, ['<', [markup`<br>`]], false, []]}`.text).toBe('0\n&lt;\n<br>');
});

test('data from a stored file cannot pose as markup', () => {
  expect(markup`${JSON.parse('{"text":"<script>"}')}`.text).not.toContain('<');
});

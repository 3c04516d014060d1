import { expect, test } from 'vitest';
import { htmlList, htmlPage, htmlRow, htmlTable, wayBack } from './html-page.ts';
import { markup } from './markup.ts';

test('the title and the texts of the body are escaped, and the style is not', () => {
  const page = htmlPage({ title: '</title>', style: 'a>b{}' }, [
    markup`<h1>Runs</h1>`,
    htmlList(['<i>']),
    htmlList([]),
  ]);
  expect(page).toContain('<title>&lt;/title&gt;</title>\n<style>.page');
  expect(page).toContain('\na>b{}</style>');
  expect(page).toContain('<body>\n<h1>Runs</h1>\n<ul><li>&lt;i&gt;</li></ul>\n</body>');
});

test('all parts of a table are escaped, and empty headings are left out', () => {
  expect(htmlTable(['', '<'], [htmlRow([0, '>'], '"')], '&').text).toBe(
    '<table><caption>&amp;</caption><thead><tr><th></th><th>&lt;</th></tr></thead>' +
      '<tbody><tr class="&quot;"><td>0</td><td>&gt;</td></tr></tbody></table>',
  );
  expect(htmlTable(['', ''], []).text).toBe('<table><tbody></tbody></table>');
});

test('the way back begins at the index, and ends with the name of the page', () => {
  const { text } = wayBack('../..', '<run>', [{ href: '../../hunts/1/hunt.html', text: 'Hunt' }]);
  expect(text).toContain('<a href="../../index.html">All results</a> ›\n<a href="../../hunts/1/hunt.html">Hunt</a> ›');
  expect(text).toContain('<span aria-current="page">&lt;run&gt;</span>');
});

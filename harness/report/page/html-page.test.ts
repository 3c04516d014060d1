import { expect, test } from 'vitest';
import { htmlPage } from './html-page.ts';

test('the title is escaped, and the body is inserted as HTML', () => {
  const page = htmlPage('</title><script>', ['<h1>Runs</h1>', '<p>none</p>']);
  expect(page).toContain('<title>&lt;/title&gt;&lt;script&gt;</title>');
  expect(page).toContain('<body>\n<h1>Runs</h1>\n<p>none</p>\n</body>');
});

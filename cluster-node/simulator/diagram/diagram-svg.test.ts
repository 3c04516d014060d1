import { expect, test } from 'vitest';
import type { DiagramRow } from './diagram-row.ts';
import { diagramSvg } from './diagram-svg.ts';

const row = (atMs: number, mark: 'crash' | 'start' | 'does', words: string): DiagramRow => {
  return { atMs, event: atMs, words, kind: 'marks', at: [0], mark };
};

test('user input is escaped', () => {
  const svg = diagramSvg([row(1, 'does', 'asks for x="</text><script>"')], ['<n1>'], 'a & b');
  expect(svg).toContain('asks for x=&quot;&lt;/text&gt;&lt;script&gt;&quot;');
  expect(svg).toContain('&lt;n1&gt;');
  expect(svg).not.toContain('<script>');
});

test('a node has no line while it is down', () => {
  const linesOf = (...rows: readonly DiagramRow[]): number =>
    diagramSvg(rows, ['n1'], '').match(/class="life"/g)?.length ?? 0;
  expect(linesOf(row(1, 'does', 'begins'))).toBe(2);
  expect(linesOf(row(1, 'crash', 'crashes'), row(2, 'start', 'starts'))).toBe(3);
});

test('the title is not repeated on a page that already shows it', () => {
  expect(diagramSvg([], ['n1'], 'so it went').match(/so it went/g)).toHaveLength(2); // one is for screen readers
  expect(diagramSvg([], ['n1'], 'so it went', { isInPage: true }).match(/so it went/g)).toHaveLength(1);
});

import { type Content, type Markup, markup, trusted } from './markup.ts';
import { styleOf } from './style.ts';

/** A complete page in one file. `style` is CSS beyond that of every page, and is not escaped. */
export function htmlPage({ title, style = '' }: Readonly<{ title: string; style?: string }>, body: Content): string {
  return markup`<!doctype html>
<html lang="en" class="page">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>${title}</title>
<style>${trusted(styleOf('palette', 'page'))}
${trusted(style)}</style>
<body>
${body}
</body>
</html>
`.text;
}

/** A link to another page. `href` is a relative URL. */
export type PageAbove = Readonly<{ href: string; text: string }>;

/**
 * The breadcrumb at the top of a page of a store: the index, the pages in between, and the name of this page.
 * `toStore`: the relative path from the folder of the page to the store, such as `../..`.
 */
export function wayBack(toStore: string, here: string, between: readonly PageAbove[] = []): Markup {
  const above = [{ href: `${toStore}/index.html`, text: 'All results' }, ...between];
  const links = above.map(({ href, text }) => markup`<a href="${href}">${text}</a> ›`);
  return markup`<nav class="way-back" aria-label="Breadcrumb">${links} <span aria-current="page">${here}</span></nav>`;
}

/** A list with bullets; null if it has no items. */
export function htmlList(items: readonly Content[]): Markup | null {
  return items.length === 0 ? null : markup`<ul>${items.map((item) => markup`<li>${item}</li>`)}</ul>`;
}

/** A table. Its head is left out if all headings are empty. */
export function htmlTable(head: readonly Content[], rows: readonly Markup[], caption?: string): Markup {
  const headings = head.reduce((row, cell) => markup`${row}<th>${cell}</th>`, null);
  const top = head.some((cell) => cell !== '') && markup`<thead><tr>${headings}</tr></thead>`;
  return markup`<table>${caption !== undefined && markup`<caption>${caption}</caption>`}${top}<tbody>${rows}</tbody></table>`;
}

/** A table of up to ten columns. On a narrow screen each row becomes a paragraph, in which each value follows its heading. */
export function wideTable(head: readonly string[], rows: readonly Markup[], caption?: string): Markup {
  const labels = head.map((text, place) => `--h${place + 1}:${JSON.stringify(text === '' ? '' : `${text} `)}`);
  return markup`<div class="scroll stacked" style="${labels.join(';')}">${htmlTable(head, rows, caption)}</div>`;
}

/** A row of `htmlTable`. */
export function htmlRow(cells: readonly Content[], className?: string): Markup {
  const all = cells.reduce((row, cell) => markup`${row}<td>${cell}</td>`, null);
  return markup`<tr${className !== undefined && markup` class="${className}"`}>${all}</tr>`;
}

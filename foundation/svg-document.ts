import { type Content, type Markup, markup } from './markup.ts';

/** A picture of a fixed size, for a file or for a page. `attributes`: further ones for its root. */
export function svgDocument([widthPx, heightPx]: readonly [number, number], attributes: Markup, body: Content): string {
  const size = markup`width="${widthPx}" height="${heightPx}" viewBox="0 0 ${widthPx} ${heightPx}"`;
  return markup`<svg xmlns="http://www.w3.org/2000/svg" ${size} ${attributes}>\n${body}\n</svg>\n`.text;
}

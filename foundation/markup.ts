import { unicodeEscape, visibleText } from './visible-text.ts';

/** A value in a template. Text is escaped, a list has one item a line, and null and false are left out. */
export type Content = Markup | string | number | null | false | readonly Content[];

/** HTML, SVG or XML that templates insert as it is. */
class Markup {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  get text(): string {
    return this.#text;
  }
}

export type { Markup };

/** The tag of every template of HTML, SVG or XML. Its values are safe in elements, and in attributes with double quotes. */
export function markup(parts: TemplateStringsArray, ...values: readonly Content[]): Markup {
  return new Markup(parts.reduce((text, part, place) => text + textOf(values[place - 1] ?? null) + part));
}

/** Text that is not escaped. Only for our own styles and scripts, and for documents that `markup` has made. */
export function trusted(text: string): Markup {
  return new Markup(text);
}

function textOf(content: Content): string {
  if (content instanceof Markup) return content.text;
  if (typeof content === 'string') return escaped(content);
  if (typeof content === 'number') return String(content);
  return Array.isArray(content) ? content.map(textOf).filter(Boolean).join('\n') : '';
}

/** Unpaired surrogates and characters that XML forbids. */
const forbidden = /[^\t\n\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

/** Invisible characters are written as escapes. */
function escaped(text: string): string {
  return visibleText(text)
    .replaceAll(forbidden, unicodeEscape)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

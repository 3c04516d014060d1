import { unicodeEscape, visibleText } from './visible-text.ts';

/** Unpaired surrogates and characters that XML forbids. */
const forbidden = /[^\t\n\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

/** Escapes text for element content and attributes in XML, SVG and HTML. Invisible characters are written as escapes. */
export function escapedXml(text: string): string {
  return visibleText(text)
    .replaceAll(forbidden, unicodeEscape)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

/** Control characters, direction marks and line separators. Line feeds and tabs are excluded, because they are layout. */
const hidden = /(?![\n\t])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/**
 * Escapes control characters and direction marks as `\u001b`, so that a name or a value from a file cannot move the
 * cursor, change colours or reverse a line. JSON text keeps its meaning.
 */
export function visibleText(text: string): string {
  return text.replaceAll(hidden, unicodeEscape);
}

/** Escapes one UTF-16 code unit as JSON and shells do: `\u202e`. */
export function unicodeEscape(character: string): string {
  return String.raw`\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** The formats of histories that can be read. */
export const formats = ['jsonl', 'json', 'edn', 'jepsen-log', 'call-log', 'polylin', 'sessions', 'plume'] as const;
export type Format = (typeof formats)[number];

/**
 * An operation line as Jepsen prints it: process, type, function and value. It is not inside a map, but a brace may
 * precede it, because logback writes `{GMT}` after the time.
 */
const jepsenLine = /^(?:(?!\{[:"\s])[^\n])*?(?:^|\s)[^\s{]+\s+:(?:invoke|ok|fail|info)\s+(?:[:"]\S+|nil)\s/;

/** How each format begins, after whitespace and comments. The first match wins. */
const beginnings: readonly (readonly [Format, RegExp])[] = [
  ['call-log', /^\[\d+\] (?:call|return)/],
  ['json', /^\[\s*(?:\{\s*["}]|\]\s*$)/],
  ['jsonl', /^\{[ \t]*"[^\n]*(?:\},?\s*(?:\n|$)|$)/],
  ['json', /^\{\s*"/],
  ['jepsen-log', jepsenLine],
  ['jepsen-log', /^(?:(?!\{[:"\s])[^\n])*?(?:^|[\s[])(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)(?:[\s\]]|$)/],
  ['edn', /^(?:[[({]|#[\w_:{])/],
  ['sessions', /^(?:(?:-----|=====)\s+)*[rw] \d/],
  ['plume', /^[rw]\(/],
  ['polylin', /^(?:\d+ )?[a-z_]+ -?\d+ \d+ \d+\s*(?:\n|$)/],
];

/** Whitespace, EDN comments and call-log comments. */
const ignored = /^(?:\s+|;[^\n]*(?:\n|$)|#(?=[ \t@])[^\n]*(?:\n|$))+/;

/**
 * Detects the format of a history from the start of its text. A few thousand characters are enough. Returns null if the
 * format is unknown.
 */
export function detectFormat(beginning: string): Format | null {
  const text = beginning.replace(ignored, '');
  return beginnings.find(([, form]) => form.test(text))?.[0] ?? null;
}

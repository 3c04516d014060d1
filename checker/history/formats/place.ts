import { HistoryError } from '../history-error.ts';

/** A location in a file. Lines and columns count from 1. */
export type Place = Readonly<{ file: string; line: number; column: number }>;

/** A one-line error with the location, the expected text and the text that was found. */
export function malformed(place: Place, expected: string, found: string): HistoryError {
  const { file, line, column } = place;
  return new HistoryError(
    'HISTORY_MALFORMED',
    `${file}:${line}:${column}: expected ${expected}, found ${excerpt(found)}`,
    {
      line,
    },
  );
}

/** Adds an event's location to an error that has none. Other errors are returned unchanged. */
export function atPlace(place: Place, error: unknown): unknown {
  if (!(error instanceof HistoryError) || error.line !== null) return error;
  const { file, line, column } = place;
  return new HistoryError(error.code, `${file}:${line}:${column}: ${error.message}`, { line, cause: error.cause });
}

/** Formats text as one line of at most 80 characters. Control characters are escaped to protect the terminal. */
function excerpt(text: string): string {
  const short = text.length <= 80 ? text : `${text.slice(0, 80)}…`;
  // oxlint-disable-next-line eslint/no-control-regex -- the pattern has to match control characters
  return short.replaceAll(/[\u0000-\u001f\u007f-\u009f]/g, (character) => JSON.stringify(character).slice(1, -1));
}

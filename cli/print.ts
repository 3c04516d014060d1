import { visibleText } from '#foundation';
import { CommandGuard } from './guard/command-guard.ts';

/** Writes a line of progress to stderr, because stdout is for results. */
export function say(line: string): void {
  process.stderr.write(`${visibleText(line)}\n`);
}

/** Prints a result: as one line of JSON with `--json`, else as its text. @throws UsageError if its files are gone, unless it is a violation */
export function printResult({ json }: Readonly<{ json?: boolean }>, result: object, text: () => string): void {
  const lost = CommandGuard.current?.lostFolder() ?? null;
  if (lost !== null && !('verdict' in result && result.verdict === 'invalid')) throw lost;
  process.stdout.write(json === true ? `${JSON.stringify(result)}\n` : text());
}

/** Empties the current line of a terminal. */
export const clearLine = '\r\u001b[K';

import { visibleText } from '#foundation';

/** Writes a line of progress to stderr, because stdout is for results. */
export function say(line: string): void {
  process.stderr.write(`${visibleText(line)}\n`);
}

/** Prints a result: as one line of JSON with `--json`, else as its text. */
export function printResult({ json }: Readonly<{ json?: boolean }>, result: object, text: () => string): void {
  process.stdout.write(json === true ? `${JSON.stringify(result)}\n` : text());
}

/** Empties the current line of a terminal. */
export const clearLine = '\r\u001b[K';

export function stdoutReader(): 'terminal' | 'log' {
  return process.stdout.isTTY ? 'terminal' : 'log';
}

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The `summary.txt` of the run that an answer names, with all findings and tables. */
export function wholeSummary(stdout: string): string {
  const [, directory] = /^Files: (.*)/m.exec(stdout) ?? [];
  if (directory === undefined) throw new Error(`no run has ended:\n${stdout}`);
  return readFileSync(join(directory, 'summary.txt'), 'utf8');
}

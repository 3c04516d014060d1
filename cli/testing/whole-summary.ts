import { readFileSync } from 'node:fs';

/** The `summary.txt` that the output of a run names, with all tables. */
export function wholeSummary(stdout: string): string {
  const [, path] = /^Tables: (.*)/m.exec(stdout) ?? [];
  if (path === undefined) throw new Error(`no run has ended:\n${stdout}`);
  return readFileSync(path, 'utf8');
}

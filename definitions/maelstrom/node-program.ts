import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { orElse, scriptQuoted, UsageError } from '#foundation';

const prefix = 'maelstrom:';
/** A seed must not depend on these variables, which differ between terminals. */
const ofSessions = /^(?:(?:OLD)?PWD|SHLVL|SHELL|\w*TERM\w*|COLUMNS|LINES|HOSTNAME|LOGNAME|(?:SSH|XDG)_\w+)$/;

/** Whether a value of `--system` names a node for Maelstrom, as `maelstrom:./node.py` does. */
export function isMaelstromSource(source: string): boolean {
  return source.startsWith(prefix);
}

/** The value of `--system` for a program. It works in any folder. */
export function sourceOf(program: string): string {
  return prefix + resolve(program);
}

export function programOf(source: string): string {
  return source.slice(prefix.length);
}

/** @throws UsageError unless the file can be started */
export function requireExecutable(program: string): void {
  const status = orElse(() => statSync(program), null);
  if (status?.isFile() !== true) {
    const problem = status === null ? 'there is no such file' : 'it is not a file';
    throw new UsageError(`--bin ${program}: ${problem}. Give the path of the node's program.`);
  }
  if (!orElse(() => accessSync(program, constants.X_OK) === undefined, false))
    throw new UsageError(`--bin ${program}: the file is not executable. Run "chmod +x" on it.`);
}

/**
 * The shell command of a node. A simulated one gets only the temporary files and the variables that its command names. So a comment names
 * the files of a wrapper script, and the variables whose names are in the program.
 */
export function nodeCommand(program: string, args: readonly string[], folder: string): string {
  const text = orElse(() => readFileSync(program, 'latin1'), '');
  const files = text.startsWith('#!') ? (text.match(/(?:\/var)?\/tmp\/[\w.-]+/g) ?? []) : [];
  const variables = Object.keys(process.env).filter(
    (name) => /^\w{3,}$/.test(name) && !ofSessions.test(name) && text.includes(name),
  );
  const named = [...new Set(files), ...variables.toSorted().map((name) => `$${name}`)];
  return `cd ${scriptQuoted(folder)} && exec ${[program, ...args].map(scriptQuoted).join(' ')} # ${named.join(' ')}`;
}

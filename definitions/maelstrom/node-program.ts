import { accessSync, constants, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, join, resolve } from 'node:path';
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

/** The file that `--bin` leads to. Maelstrom follows links too, so a script finds its neighbours. @throws UsageError unless it can start */
export function programToStart(bin: string): string {
  requireExecutable(bin);
  const text = textOf(bin);
  const [, interpreter, words = ''] = /^#![ \t]*(\/\S+)(.*)/.exec(text) ?? [];
  const [loader] = text.startsWith('\x7fELF') ? (/\/[\w/.+-]*\/ld-[\w.-]+(?=\0)/.exec(text.slice(0, 4096)) ?? []) : [];
  const [, searched] =
    interpreter?.endsWith('/env') === true ? (/^\s+(?:-S\s*)?(\w[\w.+-]*)(?:\s|$)/.exec(words) ?? []) : [];
  const isOnPath = (name: string): boolean =>
    (process.env['PATH'] ?? '').split(delimiter).some((folder) => existsSync(join(folder, name)));
  if (interpreter !== undefined && !existsSync(interpreter))
    throw new UsageError(
      `--bin ${bin}: its interpreter ${interpreter} does not exist. Install it, or change the first line to "#!/usr/bin/env ${basename(interpreter)}".`,
    );
  if (searched !== undefined && !isOnPath(searched))
    throw new UsageError(
      `--bin ${bin}: its interpreter ${searched} is not on the PATH. Install it, or correct the first line.`,
    );
  if (loader !== undefined && !existsSync(loader))
    throw new UsageError(`--bin ${bin}: its loader ${loader} does not exist. Build the program on this machine.`);
  return realpathSync(bin);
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
  const [line = ''] = textOf(program).split('\n', 1);
  if (line.startsWith('#!') && line.endsWith('\r'))
    throw new UsageError(`--bin ${program}: its lines end as on Windows. Save it with LF instead of CRLF.`);
  if (/\.(?:py|rb|[cm]?js)$/.test(program) && !line.startsWith('#!'))
    throw new UsageError(
      `--bin ${program}: its first line has to name its interpreter, as "#!/usr/bin/env python3" does.`,
    );
}

/**
 * The shell command of a node. A simulated one gets only the temporary files and the variables that its command names. So a comment names
 * the files of a wrapper script, and the variables whose names are in the program.
 */
export function nodeCommand(program: string, args: readonly string[], folder: string): string {
  const text = textOf(program);
  const files = text.startsWith('#!') ? (text.match(/(?:\/var)?\/tmp\/[\w.-]+/g) ?? []) : [];
  const variables = Object.keys(process.env).filter(
    (name) => /^\w{3,}$/.test(name) && !ofSessions.test(name) && text.includes(name),
  );
  const named = [...new Set(files), ...variables.toSorted().map((name) => `$${name}`)];
  // With the one processor of a simulation, Go would run no handler until its read of the input has blocked for 10 ms.
  const variable = 'export GOMAXPROCS="${GOMAXPROCS:-2}"';
  return `${variable} && cd ${scriptQuoted(folder)} && exec ${[program, ...args].map(scriptQuoted).join(' ')} # ${named.join(' ')}`;
}

function textOf(program: string): string {
  return orElse(() => readFileSync(program, 'latin1'), '');
}

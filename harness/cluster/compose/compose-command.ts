import { execa } from 'execa';
import { hiddenSecrets, isCheckout, type Secrets, UsageError } from '#foundation';
import { failureLines } from '../docker/failure-lines.ts';

/** The installed Compose: the `docker` plugin or the standalone program. */
export type ComposeCommand = Readonly<{ file: string; args: readonly string[]; version: string }>;

const candidates = [
  { file: 'docker', args: ['compose'] },
  { file: 'docker-compose', args: [] },
] as const;

const answerTimeoutMs = 60_000;
const forceMs = 5_000;

/** How to install Compose. */
export const composeRemedy: string = `Install the plugin "docker compose"${isCheckout() ? ', or run "npm run docker:setup" on Debian and Ubuntu' : ', or docker-compose 1.28 or newer'}.`;

/** Finds the installed Compose; null if there is none. */
export async function findCompose(): Promise<ComposeCommand | null> {
  for (const { file, args } of candidates) {
    const found = await execa(file, [...args, 'version', '--short'], { timeout: answerTimeoutMs, reject: false });
    if (!found.failed) return { file, args, version: found.stdout.trim() };
  }
  return null;
}

/** @throws UsageError without Compose */
export async function composeOrThrow(): Promise<ComposeCommand> {
  const found = await findCompose();
  if (found === null) throw new UsageError(`Compose is not installed here. ${composeRemedy}`);
  return found;
}

export type ComposeCall = Readonly<{
  args: readonly string[];
  /** Standard input for the command (default: empty). */
  input?: string;
  /** The folder of the project (default: the working directory). */
  folder?: string;
  /** Hidden in error messages. */
  secrets?: Secrets;
  environment?: Readonly<Record<string, string>>;
  timeoutMs: number;
  signal?: AbortSignal;
  /** Called when the process has started. */
  onStart?(pid: number): void;
}>;

/** Runs Compose and returns its output. @throws ComposeFailure with its error message */
export async function runCompose(
  { file, args }: ComposeCommand,
  { args: more, input = '', folder, secrets = {}, environment = {}, timeoutMs, signal, onStart }: ComposeCall,
): Promise<string> {
  signal?.throwIfAborted();
  const place = folder === undefined ? [] : ['--project-directory', folder];
  const child = execa(file, [...args, ...place, ...more], {
    ...(folder !== undefined && { cwd: folder }),
    ...(signal !== undefined && { cancelSignal: signal }),
    env: environment,
    input,
    timeout: timeoutMs,
    forceKillAfterDelay: forceMs,
    stripFinalNewline: false,
    reject: false,
  });
  if (child.pid !== undefined) onStart?.(child.pid);
  // Also after an abort this waits for the exit, so that Compose creates nothing while its containers are removed.
  const { exitCode, stdout, stderr, cause } = await child;
  signal?.throwIfAborted();
  if (child.pid === undefined) throw new Error(`${file} cannot be started`, { cause });
  if (exitCode === 0) return stdout;
  if (exitCode === undefined) throw new ComposeFailure(`it did not finish within ${timeoutMs / 1000} s`);
  throw new ComposeFailure(complaintIn(hiddenSecrets(`${stdout}${stderr}`, secrets)));
}

/** Compose has refused a file, or could not start it. */
export class ComposeFailure extends Error {
  override readonly name = 'ComposeFailure';
}

/** For messages that do not name the outdated or missing tool. */
const remedies = [
  [
    /services? 'include' must be|Invalid top-level property "include"|'include' does not match/,
    '"include" needs Compose 2.20 or newer',
  ],
  [/'name' does not match/, '"name" needs Compose 2 here'],
  [
    /(?:Unsupported config option|[Aa]dditional propert).*\b(?:post_start|pre_stop)\b/,
    'hooks need Compose 2.30 or newer',
  ],
  [
    /(?:unsupported option|Additional properties are not allowed).*'(?:start_interval|content|environment|required|restart|dockerfile_inline|additional_contexts)'/,
    'this key needs a newer Compose: install the plugin "docker compose"',
  ],
  [/requires BuildKit/, 'install a current version of the plugin "docker buildx"'],
  [/character '\\t' that cannot start/, 'this line has a tab; indent with spaces'],
  [/character that cannot start any token/, 'if this line has a tab, indent with spaces'],
] as const;

/** Turns a failure of Compose into a UsageError about `path`. */
export function complainAbout(path: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof ComposeFailure)) throw error;
    const remedy = remedies.find(([pattern]) => pattern.test(error.message))?.[1];
    throw new UsageError(`${path}: ${error.message}${remedy === undefined ? '' : ` (${remedy})`}`);
  };
}

const linesMax = 4;

/** Boilerplate about file versions, which Compose appends to every file error. */
const advice = /^(You might be seeing this error|For more on the Compose file format)/;

/** The error lines after the failed step, or else the last lines, joined into one line. */
export function complaintIn(printed: string): string {
  const lines = printed
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !/^(time=\S+ level=warning|WARNING:)/.test(line) && !advice.test(line));
  // Compose 1 prints the cause and the line of a syntax error after the name of the error.
  const syntax = lines.findIndex((line) => /\byaml\.\w+\.\w+Error: /.test(line));
  if (syntax >= 0)
    return lines
      .slice(syntax)
      .join(' ')
      .replace(/^.*?Error: /, '');
  // Later versions print a line for each mistake below a heading.
  const heading = lines.findIndex((line) => /\byaml: .*:$|\bdecoding.*:$/.test(line));
  if (heading >= 0) return `${lines[heading]} ${lines.slice(heading + 1, heading + 1 + linesMax).join('; ')}`;
  // BuildKit repeats the failed step with its output.
  if (lines.some((line, place) => line.startsWith('> ') && lines[place - 1] === '------'))
    return failureLines(lines.join('\n')).join(' | ');
  const errors = lines.filter(
    (line, place) =>
      /error|invalid|unsupported|failed|no such|requires|not found|non-zero/i.test(line) ||
      lines[place - 1]?.endsWith('because:') ||
      // Compose 1 prints the cause of a failed build just before this line.
      /^Service '.*' failed to build ?: Build failed/.test(lines[place + 1] ?? ''),
  );
  const step = lines.findLast((line) => /^(Pulling|Building) /.test(line));
  const reported = errors.length === 0 ? lines : [...(step === undefined ? [] : [step]), ...errors.slice(1 - linesMax)];
  return [...new Set(reported)].slice(-linesMax).join(' ').replaceAll(/\s+/g, ' ');
}

/** How to install Compose; null: it is there. */
export async function missingCompose(): Promise<string | null> {
  return (await findCompose()) === null ? composeRemedy : null;
}

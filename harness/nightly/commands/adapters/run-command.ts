import { spawn } from 'node:child_process';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { VerdictKind } from '#checker';
import { packageRoot } from '#foundation';
import { commandWords } from '../command-words.ts';
import { fingerprintOfRun, fingerprintOfSentence } from '../fingerprint.ts';

export type CommandRequest = Readonly<{
  /** Without `ballotproof`, for example `run register --environment sim`. */
  command: string;
  /** Default: random. */
  seed?: number;
  /** Default: `store` in the working directory. */
  store?: string;
  /** The command is interrupted after this time, and ends a little later. */
  timeLimitMs: number;
  signal: AbortSignal;
}>;

/** How a command ended. */
export type CommandOutcome = Readonly<{
  /** `failed`: an error in Ballotproof itself. */
  verdict: VerdictKind | 'failed';
  sentence: string;
  /** Identifies the kind of violation; null if there is none. */
  fingerprint: string | null;
  /** The run's directory, relative to the store; null if there is none. */
  directory: string | null;
  /** The command that repeats it. */
  reproduce: string;
  tookMs: number;
}>;

/** The `--json` fields that runs and hunts share, and those specific to each. */
type Printed = Readonly<{
  verdict: VerdictKind;
  sentence?: string;
  directory?: string;
  reproduce?: string;
  plan?: Readonly<{ system?: Readonly<{ name: string }> }>;
  failures?: readonly Readonly<{ fingerprint: string; message: string; directory: string | null; command: string }>[];
}>;

const program = fileURLToPath(new URL('bin/ballotproof.mjs', packageRoot));
/** After an interrupt, a run needs up to half a minute to heal and judge. */
const graceMs = 60_000;

/** Runs one command in a separate process, so that its failure cannot end this one. */
export async function runCommand({
  command,
  seed,
  store,
  timeLimitMs,
  signal,
}: CommandRequest): Promise<CommandOutcome> {
  const startMs = performance.now();
  const args = [
    ...commandWords(command),
    ...(seed === undefined ? [] : ['--seed', String(seed)]),
    ...(store === undefined ? [] : ['--store', store]),
    '--json',
  ];
  const { status, output, complaint } = await runProgramOf(args, { timeLimitMs, signal });
  const tookMs = Math.round(performance.now() - startMs);
  const printed = lastJson<Printed>(output);
  const reproduce = `npx ballotproof ${command}${seed === undefined ? '' : ` --seed ${seed}`}`;
  if (printed === null) {
    const sentence = lastLine(complaint) || `it ended with status ${status}`;
    return { verdict: 'failed', sentence, fingerprint: null, directory: null, reproduce, tookMs };
  }
  return { ...outcomeOf(printed, { store, reproduce }), tookMs };
}

/** Runs a Ballotproof command and returns its output and exit status (null if a signal ended it). */
export async function runProgramOf(
  args: readonly string[],
  { timeLimitMs, signal }: Pick<CommandRequest, 'timeLimitMs' | 'signal'>,
): Promise<Readonly<{ status: number | null; output: string; complaint: string }>> {
  // in its own session, so that Ctrl-C in the terminal reaches it only once
  const child = spawn(process.execPath, [program, ...args], { stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const interrupt = (): void => void child.kill('SIGINT');
  const timers = [setTimeout(interrupt, timeLimitMs), setTimeout(() => child.kill('SIGKILL'), timeLimitMs + graceMs)];
  signal.addEventListener('abort', interrupt, { once: true });
  if (signal.aborted) interrupt();
  const output: Buffer[] = [];
  let complaint = '';
  child.stdout.on('data', (chunk: Buffer) => output.push(chunk));
  child.stderr.on('data', (chunk: Buffer) => {
    complaint = `${complaint}${chunk.toString()}`.slice(-2000);
  });
  const status = await new Promise<number | null>((resolve) => {
    child.on('error', () => resolve(null));
    child.on('close', resolve);
  });
  for (const timer of timers) clearTimeout(timer);
  signal.removeEventListener('abort', interrupt);
  return { status, output: Buffer.concat(output).toString(), complaint };
}

/** Returns the `--json` output of a command; null if there is none, and `complaint` says why. */
export async function runForJson<Value>(
  args: readonly string[],
  limits: Pick<CommandRequest, 'timeLimitMs' | 'signal'>,
): Promise<Readonly<{ printed: Value | null; complaint: string }>> {
  const { output, complaint } = await runProgramOf([...args, '--json'], limits);
  return { printed: lastJson<Value>(output), complaint: lastLine(complaint) };
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) ?? '';
}

function outcomeOf(
  printed: Printed,
  { store, reproduce }: Readonly<{ store: string | undefined; reproduce: string }>,
): Omit<CommandOutcome, 'tookMs'> {
  const { verdict, sentence = '', directory = null } = printed;
  const inStore = (path: string | null): string | null =>
    path === null || store === undefined ? path : relative(store, path);
  const [failure] = printed.failures ?? [];
  if (failure !== undefined) {
    const { message, fingerprint, command } = failure;
    return {
      verdict,
      sentence: message,
      fingerprint: fingerprintOfSentence(fingerprint),
      directory: inStore(failure.directory),
      reproduce: command,
    };
  }
  return {
    verdict,
    sentence,
    fingerprint: verdict === 'invalid' ? fingerprintOfRun(sentence, printed.plan?.system?.name ?? null) : null,
    directory: inStore(directory),
    reproduce: printed.reproduce ?? reproduce,
  };
}

/** The last line that is JSON; null: there is none. */
function lastJson<Value>(text: string): Value | null {
  for (const line of text.trim().split('\n').reverse()) {
    try {
      return JSON.parse(line) as Value;
    } catch {
      // try the next line
    }
  }
  return null;
}

import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { OperatingError, type Secrets, waitUntil } from '#foundation';
import type { ListeningLine } from '#ports';
import { logSizeBytes, readLogFrom } from '../log-file.ts';
import { secretFilter } from './secret-filter.ts';

export type SpawnRequest = Readonly<{
  node: string;
  file: string;
  args: readonly string[];
  env: Readonly<Record<string, string>>;
  /** The file to which stdout and stderr are appended. */
  logPath: string;
  /** They never reach the log (default: none). */
  secrets?: Secrets;
  /** Whether signals also reach the processes that it starts, such as a shell's children (default: false). */
  isGroup?: boolean;
}>;

/** A started process. */
export type SpawnedNode = Readonly<{
  pid: number;
  /** Does nothing when the process has ended, and never reaches a later one with its pid. */
  signal(name: NodeJS.Signals): void;
  /** Resolves at the end, for example with `exited with status 1` or `was ended by SIGKILL`. Never rejects. */
  ended: Promise<string>;
  /** Resolves after `ended`, when its output is in the log. */
  logged: Promise<void>;
  /** Waits for the line with the node's ports. @throws OperatingError NODE_NOT_READY */
  listening(timeoutMs: number, signal: AbortSignal): Promise<ListeningLine>;
}>;

/** How long the rest of its output may take after a node has ended. A child of the node may keep the pipe open. */
const drainMs = 500;

/**
 * Starts a node. Without secrets it writes its log directly to the file, so that it neither waits for a busy controller nor dies with one.
 * It has its own session, so that Ctrl-C in the terminal reaches only the controller.
 * @throws OperatingError NODE_NOT_STARTED
 */
export async function spawnNode({
  node,
  file,
  args,
  env,
  logPath,
  secrets = {},
  isGroup = false,
}: SpawnRequest): Promise<SpawnedNode> {
  closeSync(openSync(logPath, 'a'));
  const logStartBytes = await logSizeBytes(logPath);
  const filter = Object.keys(secrets).length === 0 ? null : secretFilter(logPath, secrets);
  const log = filter?.descriptor ?? openSync(logPath, 'a');
  const child = spawn(file, args, { env: { ...process.env, ...env }, stdio: ['ignore', log, log], detached: true });
  let failure: Error | null = null;
  let end: string | null = null;
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => {
      failure = error;
      resolve(error.message);
    });
    child.once('exit', (status, signal) => {
      end = signal === null ? `exited with status ${status}` : `was ended by ${signal}`;
      resolve(end);
    });
  });
  closeSync(log); // the child has its own descriptor
  const { pid } = child;
  if (pid === undefined) {
    await ended;
    throw new OperatingError('NODE_NOT_STARTED', `${node} could not be started as ${file}.`, { cause: failure });
  }

  async function listening(timeoutMs: number, signal: AbortSignal): Promise<ListeningLine> {
    let line: ListeningLine | undefined;
    await waitUntil(
      async () => {
        const hasEnded = end !== null; // checked first, so that the last lines before the end are still read
        line = findListeningLine(await readLogFrom(logPath, logStartBytes));
        return line !== undefined || hasEnded;
      },
      { timeoutMs, signal },
    );
    if (line !== undefined) return line;
    const what = end === null ? `did not print its ports within ${timeoutMs} ms` : `${end} before it printed its ports`;
    throw new OperatingError('NODE_NOT_READY', `${node} ${what}. Read ${logPath}.`);
  }

  const signal = (name: NodeJS.Signals): void => void (isGroup ? signalProcess(-pid, name) : child.kill(name));
  const logged = ended.then(() =>
    filter === null ? undefined : Promise.race([filter.drained, delay(drainMs, undefined, { ref: false })]),
  );
  return { pid, signal, ended, logged, listening };
}

/** Does nothing if the process has ended. A negative pid names a group, which keeps its id as long as one of its processes is alive. */
export function signalProcess(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}

function findListeningLine(log: string): ListeningLine | undefined {
  const wholeLines = log.split('\n').slice(0, -1);
  return wholeLines.map(parsedOrNull).find(isListeningLine);
}

function parsedOrNull(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return null;
  }
}

function isListeningLine(value: unknown): value is ListeningLine {
  return (
    typeof value === 'object' &&
    value !== null &&
    'event' in value &&
    value.event === 'listening' &&
    'peerPort' in value &&
    typeof value.peerPort === 'number' &&
    'clientPort' in value &&
    typeof value.clientPort === 'number' &&
    'adminPort' in value &&
    typeof value.adminPort === 'number'
  );
}

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { helperProgram, invariant, OperatingError } from '#foundation';
import {
  type SimulationEnd,
  type SimulationRequest,
  type SitesQuestion,
  type SupervisorMessage,
  sitesFile,
  storeFullStatus,
  supervisorProgram,
} from '#simulator';
import type { CoverageOption } from '../../plan/tested-system.ts';
import { namespaces, unshare } from './namespaces.ts';

export type SupervisorWatch = Readonly<{
  /** Gets what the controller tells. */
  onMessage: (message: unknown) => void;
  /** Only with `coverage`: the id of a program, and where it gets breakpoints. */
  onProgram?: CoverageOption | undefined;
  /** Only with holds: the serialized sites of a program. */
  onSites?: (question: SitesQuestion, signal: AbortSignal) => Promise<Buffer>;
  /** Ends the workload early. */
  stop: AbortSignal;
  /** Ends all programs at once. */
  abandon: AbortSignal;
}>;

/** The time that an abandoned supervisor has to save the logs and the data. */
const savingMs = 10_000;
/** Without these, V8 lets the heap grow for many minutes, and gains no speed by that. */
const smallHeap = ['--max-semi-space-size=2', '--heap-growing-percent=20'];

/** Runs a simulation to its end. Its programs end with the supervisor, which ends with this process. @throws OperatingError */
export async function runSupervisor(request: SimulationRequest, watch: SupervisorWatch): Promise<SimulationEnd> {
  const { onMessage, onProgram, onSites, stop, abandon } = watch;
  const found = namespaces();
  invariant('options' in found, 'the environment has checked the namespaces');
  const program = [process.execPath, ...smallHeap, fileURLToPath(supervisorProgram)];
  // Detached, so that Ctrl-C in the terminal reaches only the command.
  const child = spawn(unshare, [...found.options, ...program], { detached: true, stdio: 'pipe' });
  const closed = once(child, 'close');
  await using _reaper = reaperOf(child.pid);
  child.stdin.on('error', () => undefined); // it has ended, and its status says why
  child.stdin.write(`${JSON.stringify(request)}\n`);
  child.stderr.on('data', (chunk: Buffer) => process.stderr.write(chunk));
  let deadline: NodeJS.Timeout | undefined;
  const end = (): void => {
    child.stdin.end();
    deadline ??= setTimeout(() => child.kill('SIGKILL'), savingMs);
  };
  const outside = (path: string): string => `/proc/${child.pid}/root${path}`;
  const listening = new AbortController();
  when(stop, listening.signal, () => child.stdin.write('stop\n'));
  when(abandon, listening.signal, end);
  try {
    for await (const line of createInterface({ input: child.stdout })) {
      const message = JSON.parse(line) as SupervisorMessage;
      if (message.kind === 'ended') return message;
      if (message.kind === 'message') onMessage(message.message);
      else if (message.kind === 'sites') {
        invariant(onSites !== undefined, 'only holds ask for sites');
        await writeFile(
          join(request.directory, sitesFile),
          await onSites({ ...message, path: outside(message.path) }, abandon),
        );
        child.stdin.write('{}\n');
      } else {
        invariant(onProgram !== undefined && request.coverage !== undefined, 'only coverage asks for programs');
        const { path, classPath } = message;
        const program = { ...message, path: outside(path), ...(classPath && { classPath: classPath.map(outside) }) };
        const { addresses, ...answer } = await onProgram(program, abandon);
        await writeFile(join(request.directory, request.coverage.file), addresses);
        child.stdin.write(`${JSON.stringify(answer)}\n`);
      }
    }
    const [code, signal] = await closed;
    if (code === storeFullStatus) throw new OperatingError('ENOSPC', 'the simulation could not write its files.');
    throw new OperatingError(
      'SUPERVISOR_FAILED',
      `the supervisor of the simulation ended with ${signal ?? `status ${code}`}.`,
    );
  } finally {
    listening.abort();
    end();
    child.stdout.resume();
    await closed.finally(() => clearTimeout(deadline));
  }
}

/**
 * A supervisor ends by itself when this process is killed, unless it is stuck. Then this shell kills it. The shell works in the supervisor's
 * folder of /proc, which stays empty if another process gets the id.
 */
function reaperOf(pid: number | undefined): AsyncDisposable {
  const script = `cd /proc/$1 || exit; read -r _; n=0; while [ -e stat ]; do [ $((n += 1)) -gt $2 ] && { kill -KILL $1; exit; }; ${helperProgram('sleep')} 1; done`;
  const args = ['-c', script, 'ballotproof-reaper', String(pid), String(savingMs / 1000)];
  const shell = spawn('/bin/sh', args, { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  const ended = new Promise((settle) => shell.once('close', settle).once('error', settle));
  return {
    async [Symbol.asyncDispose]() {
      shell.kill('SIGKILL');
      await ended;
    },
  };
}

function when(signal: AbortSignal, until: AbortSignal, act: () => void): void {
  if (signal.aborted) act();
  else signal.addEventListener('abort', act, { once: true, signal: until });
}

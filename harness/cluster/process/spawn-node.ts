import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { closeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { OperatingError, type Secrets } from '#foundation';
import { StoredLog } from '#harness/stored';
import type { Command, Exit, LineRouter } from '#interfaces';
import { logSizeBytes, readLogFrom } from '../log-file.ts';
import { newPipe } from './new-pipe.ts';

/** Once a week, `npm start` would ask its registry for an update, and that dial would end the run. */
const withoutUpdateCheck = { npm_config_update_notifier: 'false' } as const;

export type SpawnRequest = Command &
  Readonly<{
    node: string;
    /** The file to which stdout and stderr are appended. */
    logPath: string;
    /** They never reach the log (default: none). */
    secrets?: Secrets;
    /** Whether signals also reach the processes that it starts, such as a shell's children (default: false). */
    isGroup?: boolean;
    /** Gets its stdin and stdout (default: it has no input). */
    router?: Pick<LineRouter, 'attach'> | undefined;
  }>;

/** A started process. */
export type SpawnedNode = Readonly<{
  pid: number;
  /** Does nothing when the process has ended, and never reaches a later one with its pid. */
  signal(name: NodeJS.Signals): void;
  exited: Promise<Exit>;
  /** Resolves after `exited`, when its output is in the log. */
  logged: Promise<void>;
  /** The whole lines that it has written to the log. */
  lines(): Promise<readonly string[]>;
}>;

/** How long the rest of its output may take after a node has ended. A child of the node may keep the pipe open. */
const drainMs = 500;

/**
 * Starts a node. Without secrets and a router it writes its log directly to the file, so that it neither waits for a busy controller nor dies with one.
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
  router,
}: SpawnRequest): Promise<SpawnedNode> {
  const stored = new StoredLog(logPath, secrets);
  const logStartBytes = await logSizeBytes(logPath);
  const pipes = router === undefined ? null : { input: newPipe(logPath, 'write'), output: newPipe(logPath, 'read') };
  // A script that writes to /dev/stderr would empty a file.
  const direct = pipes === null ? stored.openDirectly() : null;
  const { descriptor: log, drained } =
    direct === null ? pipeTo(stored, logPath) : { descriptor: direct, drained: null };
  const stdio: StdioOptions = [pipes?.input.descriptor ?? 'ignore', pipes?.output.descriptor ?? log, log];
  const child = spawn(file, args, { env: { ...process.env, ...withoutUpdateCheck, ...env }, stdio, detached: true });
  const failure = new Promise<Error>((resolve) => child.on('error', resolve));
  const exited = new Promise<Exit>((resolve) => {
    child.once('exit', (code, signal) => resolve(signal === null ? { code: code ?? 0 } : { signal }));
  });
  closeSync(log); // the child has its own descriptor
  const ends = Object.values(pipes ?? {});
  for (const { descriptor } of ends) closeSync(descriptor);
  const { pid } = child;
  if (pid === undefined) {
    for (const { socket } of ends) socket.destroy();
    throw new OperatingError('NODE_NOT_STARTED', `${node} could not be started as ${file}.`, { cause: await failure });
  }
  if (router !== undefined && pipes !== null)
    attach(child, { node, router, stdin: pipes.input.socket, stdout: pipes.output.socket });

  const lines = async (): Promise<readonly string[]> =>
    (await readLogFrom(logPath, logStartBytes)).split('\n').slice(0, -1);
  const signal = (name: NodeJS.Signals): void => void (isGroup ? signalProcess(-pid, name) : child.kill(name));
  const logged = exited.then(() =>
    drained === null ? undefined : Promise.race([drained, delay(drainMs, undefined, { ref: false })]),
  );
  return { pid, signal, exited, logged, lines };
}

function attach(
  child: ChildProcess,
  {
    node,
    router,
    stdin,
    stdout,
  }: Readonly<{ node: string; router: Pick<LineRouter, 'attach'>; stdin: Socket; stdout: Socket }>,
): void {
  stdin.on('error', () => undefined); // its exit is reported
  const lines = router.attach(node, (text) => void stdin.write(text));
  stdout.setEncoding('utf8').on('data', lines.take);
  child.once('exit', () => {
    lines.end();
    stdin.destroy();
    stdout.destroy(); // a child of the node may keep it open
  });
}

/** Does nothing if the process has ended. A negative pid names a group, which keeps its id as long as one of its processes is alive. */
export function signalProcess(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}

/** A pipe into a log. The caller gives `descriptor` to a process and closes it. `drained` resolves when all writers have closed it. */
function pipeTo(log: StoredLog, logPath: string): Readonly<{ descriptor: number; drained: Promise<void> }> {
  const { socket: input, descriptor } = newPipe(logPath, 'read');
  const write = (bytes?: Buffer): void => {
    try {
      if (bytes === undefined) log.end('');
      else log.add(bytes);
    } catch (error) {
      input.destroy(error as Error); // the node then sees a broken pipe, as it would see a full disk
    }
  };
  const { promise: drained, resolve } = Promise.withResolvers<void>();
  input.unref().on('data', write).on('end', write);
  input.on('error', () => undefined); // `close` follows every error
  input.on('close', () => resolve());
  return { descriptor, drained };
}

import { randomBytes } from 'node:crypto';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type Docker from 'dockerode';
import { jsonOrNull, OperatingError, packageRoot } from '#foundation';
import type { Engine } from '../engine.ts';
import { agentStream } from '../filter-agent.ts';
import { labelsOf } from '../labels.ts';
import { nodeUser } from '../node-user.ts';
import { removeContainer } from '../remove-cluster.ts';
import { type ControllerPlace, controllerPlace, socketInController } from './controller-place.ts';
import { controllerVariable } from './own-container.ts';

export type ControllerRequest = Readonly<{
  /** The command line, without the program's name. */
  args: readonly string[];
  /** Each of them interrupts the command once, like Ctrl-C. */
  interrupts: readonly AbortSignal[];
  announce(line: string): void;
  write(stream: 'stdout' | 'stderr', text: string): void;
  /** Receives the messages that the command sends to its parent process. */
  send(message: unknown): void;
}>;

type Report =
  | Readonly<{ kind: 'stdout' | 'stderr'; text: string }>
  | Readonly<{ kind: 'message'; message: unknown }>
  | Readonly<{ kind: 'end'; status: number | null; signal: NodeJS.Signals | null }>;

/**
 * The first process of the container. Its first line of input is the command, with variables that `docker inspect` must not show. Each
 * further line interrupts the command. So does the end of the input, which means that the user's process was killed.
 */
const supervisor = `
const report = (line) => process.stdout.write(JSON.stringify(line) + '\\n');
process.stdout.on('error', () => {});
let child;
const input = require('readline').createInterface({ input: process.stdin });
input.on('close', () => {
  child?.kill('SIGINT');
  setTimeout(() => process.exit(), 60000).unref();
});
input.on('line', (line) => {
  if (child) return child.kill('SIGINT');
  const { args, env } = JSON.parse(line);
  child = require('child_process').spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
  for (const kind of ['stdout', 'stderr']) child[kind].setEncoding('utf8').on('data', (text) => report({ kind, text }));
  child.on('message', (message) => report({ kind: 'message', message }));
  child.on('close', (status, signal) => {
    report({ kind: 'end', status, signal });
    process.stdout.write('', () => process.exit());
  });
});`;

/**
 * Runs a command of Ballotproof in a container, where it can join the network of each run, and returns its exit status.
 * @throws OperatingError CONTROLLER_FAILED, IMAGE_NOT_BUILT
 */
export async function runInController(engine: Engine, request: ControllerRequest): Promise<number> {
  const { docker } = engine;
  const { args, interrupts } = request;
  const place = await controllerPlace(engine, request.announce);
  const name = `ballotproof-controller-${randomBytes(6).toString('hex')}`;
  const container = await docker.createContainer(containerOptions(engine, name, place));
  try {
    const stream = await agentStream(container);
    const [output, errors] = [new PassThrough(), new PassThrough()];
    docker.modem.demuxStream(stream, output, errors);
    for (const event of ['end', 'close', 'error']) stream.on(event, () => output.end());
    await container.start();
    if (interrupts.some(({ aborted }) => aborted)) return 128 + constants.signals.SIGINT;
    const engineHere = { DOCKER_HOST: `unix://${socketInController}`, DOCKER_CONTEXT: '' };
    const env = { ...process.env, ...place.variables, ...engineHere, [controllerVariable]: name };
    const program = fileURLToPath(new URL('bin/ballotproof.mjs', packageRoot));
    stream.write(`${JSON.stringify({ args: [program, ...args], env })}\n`);
    for (const signal of interrupts) signal.addEventListener('abort', () => void stream.write('\n'));
    for await (const line of createInterface({ input: output })) {
      const report = jsonOrNull(line) as Report | null;
      if (report?.kind === 'end') return report.status ?? 128 + constants.signals[report.signal ?? 'SIGKILL'];
      if (report?.kind === 'message') request.send(report.message);
      else if (report !== null) request.write(report.kind, report.text);
    }
    const said = String(errors.read() ?? 'it was stopped').trim();
    throw new OperatingError('CONTROLLER_FAILED', `the container of the controller ended early: ${said}.`);
  } finally {
    await removeContainer(docker, container.id);
    await container.wait({ condition: 'removed', abortSignal: AbortSignal.timeout(30_000) }).catch(() => undefined);
  }
}

function containerOptions(engine: Engine, name: string, place: ControllerPlace): Docker.ContainerCreateOptions {
  const { id, group } = nodeUser(engine);
  const groups = engine.isRootTheUser ? [] : (process.getgroups?.() ?? []);
  return {
    name,
    Image: place.image,
    Labels: { ...labelsOf({ runId: 'controller', runDirectory: process.cwd(), cluster: name }) },
    Hostname: place.hostname,
    // In a virtual machine, only root may be sure to open the socket.
    User: engine.isInVirtualMachine ? '0:0' : `${id}:${group}`,
    WorkingDir: process.cwd(),
    Entrypoint: [place.node, '-e', supervisor],
    OpenStdin: true,
    StdinOnce: true,
    AttachStdin: true,
    HostConfig: {
      AutoRemove: true,
      // Other commands tell by the process ids in the labels whether a run is alive.
      PidMode: 'host',
      // A store outside the mounted folders must fail, and not vanish with the container.
      ReadonlyRootfs: true,
      GroupAdd: groups.map(String),
      SecurityOpt: ['label=disable'], // SELinux would hide the user's files
      Devices: place.devices.map((path) => ({ PathOnHost: path, PathInContainer: path, CgroupPermissions: 'rw' })),
      Mounts: [
        ...place.folders.map((folder) => ({ Type: 'bind' as const, Source: folder, Target: folder })),
        { Type: 'bind', Source: place.socket, Target: socketInController },
      ],
      LogConfig: { Type: 'none', Config: {} },
    },
  };
}

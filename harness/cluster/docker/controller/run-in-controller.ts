import { randomBytes } from 'node:crypto';
import { constants } from 'node:os';
import { PassThrough } from 'node:stream';
import type Docker from 'dockerode';
import { OperatingError } from '#foundation';
import { controllerVariable } from '../../injectors/controller-variable.ts';
import { commandStarter, followCommand, type RemoteCommand } from '../../remote-command.ts';
import type { Engine } from '../engine.ts';
import { agentStream } from '../filter-agent.ts';
import { labelsOf } from '../labels.ts';
import { nodeUser } from '../node-user.ts';
import { removeContainer } from '../remove-cluster.ts';
import { type ControllerContext, controllerPlace, socketInController } from './controller-place.ts';
import { simulatingContainer } from './simulating-container.ts';

/** `simulates`: the container is privileged. Only the user may decide that. */
export type ControllerRequest = RemoteCommand & Readonly<{ announce: (line: string) => void; simulates?: boolean }>;

/**
 * Runs a command of Ballotproof in a container, where it can join the network of each run or simulate, and returns its exit status.
 * @throws OperatingError CONTROLLER_FAILED, IMAGE_NOT_BUILT, UsageError
 */
export async function runInController(engine: Engine, request: ControllerRequest): Promise<number> {
  const { docker } = engine;
  const { announce, simulates = false } = request;
  const signal = AbortSignal.any([...request.interrupts]);
  const name = `ballotproof-controller-${randomBytes(6).toString('hex')}`;
  let place: ControllerContext;
  let options: Docker.ContainerCreateOptions;
  try {
    place = await controllerPlace(engine, announce, signal);
    options = containerOptions(engine, name, place);
    if (simulates) options = await simulatingContainer(engine, options, { announce, signal });
  } catch (error) {
    if (signal.aborted) return 128 + constants.signals.SIGINT;
    throw error;
  }
  const container = await docker.createContainer(options);
  try {
    const stream = await agentStream(container);
    const output = new PassThrough();
    const errors = new PassThrough();
    docker.modem.demuxStream(stream, output, errors);
    for (const event of ['end', 'close', 'error']) stream.on(event, () => output.end());
    await container.start().catch((cause: unknown) => {
      throw new OperatingError('CONTROLLER_FAILED', 'the engine could not start the container of the controller.', {
        cause,
      });
    });
    const engineHere = { DOCKER_HOST: `unix://${socketInController}`, DOCKER_CONTEXT: '' };
    const env = { ...process.env, ...place.variables, ...engineHere, [controllerVariable]: name };
    const status = await followCommand({ input: stream, output }, request, env);
    if (status !== null) return status;
    const said = String(errors.read() ?? 'it was stopped').trim();
    throw new OperatingError('CONTROLLER_FAILED', `the container of the controller ended early: ${said}.`);
  } finally {
    await removeContainer(docker, container.id);
    await container.wait({ condition: 'removed', abortSignal: AbortSignal.timeout(30_000) }).catch(() => undefined);
  }
}

function containerOptions(engine: Engine, name: string, place: ControllerContext): Docker.ContainerCreateOptions {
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
    Entrypoint: [place.node, '-e', `process.umask(${process.umask()});${commandStarter}`],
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

import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { homedir, hostname, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type Docker from 'dockerode';
import { cachePath, OperatingError, packageRoot } from '#foundation';
import { virtualMachineVariable } from '../../injectors/controller-variable.ts';
import { buildImage, imageId } from '../build-image.ts';
import type { Engine } from '../engine.ts';
import { ensureNodeImage, installedInImage } from '../node-image.ts';
import { tunDevice } from '../relay/relayed-links.ts';
import { ownContainer } from './own-container.ts';

/** The programs and files that the controller has in its container. */
export type ControllerContext = Readonly<{
  image: string;
  /** The path of Node. */
  node: string;
  hostname: string;
  /** Each is mounted at its own path, so that the controller and the engine mean the same files. */
  folders: readonly string[];
  /** The path of the engine's socket on the engine's machine. */
  socket: string;
  devices: readonly string[];
  /** They replace those of the user. */
  variables: Readonly<Record<string, string>>;
}>;

/** The Debian packages that replace the user's programs in a virtual machine. */
const tools = ['binutils', 'docker.io', 'docker-compose', 'git', 'python3'];
/** The engine provides these itself, or no program needs them. */
const notMounted = ['/boot', '/dev', '/lost+found', '/node_modules', '/proc', '/run', '/sys'];

/** The path of the engine's socket in the container. */
export const socketInController = '/run/docker.sock';

/** Why the controller cannot move into a container of this engine; null if it can. */
export async function whyNoController(docker: Docker): Promise<string | null> {
  if (socketOf(docker) === undefined) return 'the engine is not behind a local socket, so it may not see your files';
  return (await ownContainer(docker)) === null ? null : 'Ballotproof is in a container already';
}

/** The host name in the labels of a controller in a virtual machine. Its processes are not those of this machine. */
export function virtualHostname(): string {
  return `${hostname().slice(0, 60)}-vm`;
}

/**
 * An engine on this machine gives the controller all files of the machine, and so the user's own Node, Compose and client programs. In
 * a virtual machine those would not run, and an image provides them. @throws OperatingError IMAGE_NOT_BUILT
 */
export async function controllerPlace(
  engine: Engine,
  announce: (line: string) => void,
  signal: AbortSignal,
): Promise<ControllerContext> {
  const image = await ensureNodeImage(
    engine,
    () => announce('building the node image (needed once for these sources) ...'),
    signal,
  );
  const needed = [process.cwd(), resolve(fileURLToPath(packageRoot)), homedir(), tmpdir(), cachePath('')].filter(
    existsSync,
  );
  if (!engine.isInVirtualMachine) {
    const top = readdirSync('/', { withFileTypes: true }).filter((entry) => entry.isDirectory());
    return {
      image,
      node: process.execPath,
      hostname: hostname(),
      folders: outermost([...top.map(({ name }) => `/${name}`), ...needed.map((path) => realpathSync(path))]),
      socket: socketOf(engine.docker) ?? '',
      devices: [tunDevice].filter(existsSync),
      variables: {},
    };
  }
  return {
    image: await imageWithTools(engine.docker, image, announce, signal),
    node: installedInImage.node,
    hostname: virtualHostname(),
    folders: outermost(['/tmp', ...needed.flatMap((path) => [resolve(path), realpathSync(path)])]),
    socket: '/var/run/docker.sock',
    devices: [tunDevice],
    variables: {
      [virtualMachineVariable]: '1',
      PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
      // The user's configuration names plugins and credential helpers for another operating system.
      DOCKER_CONFIG: join(tmpdir(), 'ballotproof-docker'),
      // The engine may refuse the version that Debian's commands would choose.
      DOCKER_API_VERSION: engine.apiVersion,
      COMPOSE_API_VERSION: engine.apiVersion,
    },
  };
}

function outermost(folders: readonly string[]): readonly string[] {
  const all = [...new Set(folders)].filter((folder) => folder !== '/' && !notMounted.includes(folder));
  return all.filter((folder) => !all.some((other) => folder.startsWith(`${other}/`)));
}

function socketOf({ modem }: Docker): string | undefined {
  return 'socketPath' in modem && typeof modem.socketPath === 'string' ? modem.socketPath : undefined;
}

async function imageWithTools(
  docker: Docker,
  nodeImage: string,
  announce: (line: string) => void,
  signal: AbortSignal,
): Promise<string> {
  const tag = nodeImage.replace(/^[^:]+/, 'ballotproof-controller');
  if ((await imageId(docker, tag)) !== null) return tag;
  announce('building the image of the controller (needed once for these sources) ...');
  const install = `apt-get update && apt-get install -y --no-install-recommends ${tools.join(' ')}`;
  const content = Buffer.from(`FROM ${nodeImage}\nUSER 0:0\nRUN ${install} && rm -rf /var/lib/apt/lists/*\n`);
  const failure = await buildImage(docker, [{ name: 'Dockerfile', content }], { t: tag, abortSignal: signal });
  if (failure === null) return tag;
  const cause = `${failure.error} (${failure.output.join(' | ')})`;
  throw new OperatingError('IMAGE_NOT_BUILT', `the image of the controller could not be built: ${cause}.`);
}

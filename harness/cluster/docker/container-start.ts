import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import type { Secrets } from '#foundation';
import { NodeFiles, storeStream } from '#harness/stored';
import type { ClusterNode, ContainerSetup, NodeStart, StartOccasion } from '#interfaces';
import type { NewFolder } from './container-data.ts';
import { installedInImage } from './node-image.ts';

/** The directory of the node on this machine, as the container sees it. */
export const directoryInside = '/node';

/** The files of the node, as the container sees them. */
export const filesInside: NodeFiles = new NodeFiles(directoryInside);

const scriptName = 'start.sh';
/** Outside the run's directory, because a script may contain secrets. */
const privateScript = '/.ballotproof-start.sh';

/** The size overrides the engine's default, which may rotate a log. */
export const wholeLog = { Type: 'json-file', Config: { 'max-size': '1000g' } } as const;

/** What decides how the container of a node starts. */
export type ContainerStart = Readonly<{
  setup: ContainerSetup;
  secrets: Secrets;
  /** The node's position in the cluster. */
  place: ClusterNode;
  /** The address at which this node reaches the peer port of each other node. */
  peers: NodeStart['peers'];
}>;

/** The script, program or default command (null) for one start. */
export function scriptOf(
  { setup, place, peers }: ContainerStart,
  occasion: StartOccasion,
): ReturnType<ContainerSetup['script']> {
  return setup.script(place, occasion, {
    node: place.name,
    installation: installedInImage,
    ...filesInside.forStart,
    mayEndFile: filesInside.mayEnd,
    peers,
  });
}

/** The options for the command of a container, and for its output. */
export function startOptions(
  start: ContainerStart,
): Pick<Docker.ContainerCreateOptions, 'Entrypoint' | 'Cmd' | 'HostConfig'> {
  const script = scriptOf(start, 'first');
  // A script is rewritten for each start.
  const shell = hasSecrets(start.secrets)
    ? `exec /bin/sh ${privateScript} 2>&1`
    : `exec /bin/sh ${directoryInside}/${scriptName} >>${filesInside.log} 2>&1`;
  return {
    ...(script !== null && {
      Entrypoint: typeof script === 'string' ? ['/bin/sh', '-c', shell] : [...script],
      Cmd: [],
    }),
    HostConfig: { LogConfig: engineKeepsOutput(start) ? wholeLog : { Type: 'none', Config: {} } },
  };
}

/** The parts of a start that cannot change without a new container. */
export function fixedLaunch(start: ContainerStart): string {
  const { setup, place } = start;
  return JSON.stringify([startOptions(start), setup.environment(place), setup.files(place)]);
}

/** Whether the output goes to the engine instead of the node's log. Redirecting it needs a shell, and would store secrets. */
export function engineKeepsOutput(start: ContainerStart): boolean {
  return hasSecrets(start.secrets) || (start.setup.writesLog !== true && typeof scriptOf(start, 'first') !== 'string');
}

function hasSecrets(secrets: Secrets): boolean {
  return Object.keys(secrets).length > 0;
}

/** Copies the files of a definition into a container that has not started yet. Any user may write to the new `folders`. */
export async function copyFiles(
  container: Docker.Container,
  files: Readonly<Record<string, string>>,
  folders: readonly NewFolder[] = [],
): Promise<void> {
  const entries = Object.entries(files);
  if (entries.length + folders.length === 0) return;
  const archive = pack();
  for (const { path, ...owner } of folders)
    archive.entry({ name: path.slice(1), type: 'directory', mode: 0o777, ...owner });
  for (const [path, text] of entries) archive.entry({ name: path.replace(/^\/+/, ''), mode: 0o644 }, text);
  archive.finalize();
  const chunks: Buffer[] = [];
  for await (const chunk of archive) chunks.push(Buffer.from(chunk as Uint8Array));
  await container.putArchive(Buffer.concat(chunks), { path: '/' });
}

/** Prepares the next start: the script that the container runs, and a log that any user of the container may append to. */
export async function writeScript(
  container: Docker.Container,
  { secrets, files, script }: Readonly<{ secrets: Secrets; files: NodeFiles; script: string }>,
): Promise<void> {
  await storeStream(join(files.directory, scriptName), `${script}\n`, { secrets });
  if (hasSecrets(secrets)) return copyFiles(container, { [privateScript]: `${script}\n` });
  await storeStream(files.log, '', { flag: 'a' });
  await chmod(files.log, 0o666);
}

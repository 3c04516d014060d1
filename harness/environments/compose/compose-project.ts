import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import type Docker from 'dockerode';
import { parse, stringify } from 'yaml';
import { OperatingError, UsageError } from '#foundation';
import { removeContainer } from '../docker/remove-cluster.ts';
import { createRunNetwork } from '../docker/run-network.ts';
import { hasProc, OwnedProcesses } from '../left-overs/index.ts';
import { ComposeFailure, composeOrThrow, runCompose } from './compose-command.ts';
import { type ComposeFile, type ComposeNetwork, networksOf, startedServices } from './compose-file.ts';
import { createFixedNetwork } from './fixed-network.ts';
import { type PathKind, writableFolders } from './mounts.ts';
import { ownProject, type ProjectNetwork } from './own-project.ts';

const readTimeoutMs = 60_000;
/** Images may have to be built and pulled first. */
const startTimeoutMs = 1_800_000;

/** Reads a Compose file as Compose does, with its variables and included files. @throws UsageError */
export async function readComposeFile(path: string): Promise<ComposeFile> {
  if (kindOf(path) !== 'file') throw new UsageError(`there is no Compose file ${path}.`);
  const compose = await composeOrThrow();
  const args = ['--project-directory', dirname(path), '-f', path, 'config'];
  const text = await runCompose(compose, { args, timeoutMs: readTimeoutMs }).catch(complainAbout(path));
  return parse(text) as ComposeFile;
}

export type ProjectStart = Readonly<{
  docker: Docker;
  /** The path of the Compose file. */
  path: string;
  /** The project name. With a suffix, it also names the networks and volumes. */
  name: string;
  labels: Readonly<Record<string, string>>;
  /** An image with `cp`. */
  toolImage: string;
  run: Readonly<{ runId: string; directory: string }>;
  announce(line: string): void;
  signal: AbortSignal;
}>;

/** Starts the services of a Compose file as a separate project. Everything that it creates has `labels`. @throws UsageError */
export async function startProject(start: ProjectStart): Promise<void> {
  const { path, name, labels, announce, signal, run } = start;
  const compose = await composeOrThrow();
  const file = await readComposeFile(path);
  const folders = writableFolders(file, { path, kindOf });
  const networks = await createNetworks(file, start);
  const copies = new Map(folders.map((folder, index) => [folder, `${name}-copy-${index + 1}`] as const));
  for (const [folder, volume] of copies) await copyFolder(folder, volume, start);
  const project = ownProject(file, { networks, copies, kindOf, labels });
  // The file may contain secrets, so it is never written.
  const input = stringify(project);
  const command = ['--project-name', projectName(name), '--project-directory', dirname(path), '-f', '-'];
  using owned = hasProc() ? new OwnedProcesses(run.directory, run.runId) : null;
  const perform = (...args: readonly string[]): Promise<string> =>
    runCompose(compose, {
      args: [...command, ...args],
      input,
      environment: owned?.environment ?? {},
      onStart: (pid) => void owned?.add('compose', pid),
      timeoutMs: startTimeoutMs,
      signal,
    }).catch(complainAbout(path));
  if (Object.values(project.services).some(({ build }) => build !== undefined)) {
    announce(`building the images of ${path} ...`);
    await perform('build');
  }
  await perform('up', '--detach');
}

/** Compose allows lowercase letters, digits, dashes and underscores. */
function projectName(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9_-]/g, '');
}

async function createNetworks(
  file: ComposeFile,
  { docker, name, labels, path }: ProjectStart,
): Promise<Readonly<Record<string, ProjectNetwork>>> {
  const used = new Set(Object.values(startedServices(file)).flatMap((service) => Object.keys(networksOf(service))));
  const networks: Record<string, ProjectNetwork> = {};
  for (const key of used) {
    const request = { name: `${name}-${key}`, labels, isInternal: isInternal(file.networks?.[key]) };
    const subnet = file.networks?.[key]?.ipam?.config?.find((range) => range.subnet?.includes('.'))?.subnet;
    networks[key] =
      subnet === undefined
        ? { ...(await createRunNetwork(docker, { ...request, reachesOutside: true })), hasFreeAddresses: true }
        : { ...(await createFixedNetwork(docker, { ...request, subnet, key, path })), hasFreeAddresses: false };
  }
  return networks;
}

function isInternal(network: ComposeNetwork | null | undefined): boolean {
  return network?.internal === true;
}

/** Creates a volume with the files of a folder, so that containers can change them. */
async function copyFolder(
  folder: string,
  volume: string,
  { docker, labels, toolImage, name }: ProjectStart,
): Promise<void> {
  await docker.createVolume({ Name: volume, Labels: { ...labels } });
  if (kindOf(folder) === 'missing') return;
  const container = await docker.createContainer({
    name: `${name}-copies`,
    Image: toolImage,
    Labels: { ...labels },
    User: '0:0',
    Entrypoint: ['cp', '-a', '/from/.', '/to/'],
    Cmd: [],
    HostConfig: {
      NetworkMode: 'none',
      Mounts: [
        { Type: 'bind', Source: folder, Target: '/from', ReadOnly: true },
        { Type: 'volume', Source: volume, Target: '/to' },
      ],
    },
  });
  try {
    await container.start();
    const { StatusCode } = (await container.wait()) as Readonly<{ StatusCode: number }>;
    if (StatusCode !== 0) throw new OperatingError('FOLDER_NOT_COPIED', `${folder} could not be copied into a volume.`);
  } finally {
    await removeContainer(docker, container.id);
  }
}

function kindOf(path: string): PathKind {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return 'missing';
  if (found.isDirectory()) return 'folder';
  return found.isFile() ? 'file' : 'other';
}

function complainAbout(path: string): (error: unknown) => never {
  return (error) => {
    if (error instanceof ComposeFailure) throw new UsageError(`${path}: ${error.message}`);
    throw error;
  };
}

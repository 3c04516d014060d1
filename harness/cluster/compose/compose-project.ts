import type Docker from 'dockerode';
import { failAtImage, hasProc, hiddenSecrets, type Secrets, UsageError } from '#foundation';
import type { BuiltImages, ComposeVariables } from '#interfaces';
import { imageId } from '../docker/build-image.ts';
import { builtOnce } from '../docker/built-once.ts';
import type { PacketFilter } from '../docker/holder/protocol.ts';
import { sdkLibraryToMount } from '../docker/sdk-library-mount.ts';
import type { AssertionFolders } from '../drivers.ts';
import { OwnedProcesses } from '../left-overs/owned-processes.ts';
import { ownImage } from './built-images.ts';
import { buildImage } from './compose-build.ts';
import { ComposeFailure, complainAbout, runCompose } from './compose-command.ts';
import { composeText } from './compose-text.ts';
import { createCopies, createFileCopies, folderCopies, kindOf } from './folder-copies.ts';
import { warnOfIgnored } from './ignored-keys.ts';
import { socketObjection } from './mounts.ts';
import { NodeVolumes } from './node-volumes.ts';
import { type AssertionMounts, assertionsInside, ownProject, withOwnImage } from './own-project.ts';
import { createProjectNetworks } from './project-networks.ts';
import { type ProjectSource, projectName, readProject, type UserProject } from './read-project.ts';
import { withoutSideServices } from './side-services.ts';
import { unhealthyService } from './unhealthy-service.ts';

/** Images may have to be pulled first. */
const startTimeoutMs = 1_800_000;

export type ProjectStart = Readonly<{
  docker: Docker;
  /** They direct Compose to the engine of `docker`. */
  variables: Readonly<Record<string, string>>;
  source: ProjectSource;
  /** They replace the values of variables in the file. */
  fileVariables: ComposeVariables;
  reachesOutside: boolean;
  /** The services that must not be left out. */
  tested: readonly string[];
  secrets: Secrets;
  /** The project name. With a suffix, it also names the networks and volumes. */
  name: string;
  labels: Readonly<Record<string, string>>;
  assertions: AssertionFolders;
  /** An image with a shell. */
  toolImage: string;
  packetFilter: PacketFilter;
  run: Readonly<{ runId: string; directory: string }>;
  /** The nodes, each with its `data`. `diskDirectory`: the folder for its disk; null: it gets none. */
  nodes: readonly Readonly<{ node: string; data: readonly string[]; diskDirectory: string | null }>[];
  /** Where runs are stored. */
  store: string;
  built?: BuiltImages | undefined;
  announce(line: string): void;
  signal: AbortSignal;
}>;

export type StartedProject = Readonly<{ project: UserProject; volumes: ReadonlyMap<string, NodeVolumes> }>;

/** Starts the services of a Compose file as a separate project. Everything that it creates has `labels`. @throws UsageError */
export async function startProject(start: ProjectStart): Promise<StartedProject> {
  const { source, secrets, name, labels, announce, signal, run } = start;
  const whole = await readProject(source, secrets, start.fileVariables);
  const objectionTo = (service: string): string | null => socketObjection(whole.file.services[service] ?? {});
  const user = withoutSideServices(whole, { tested: [...start.tested, ...(source.jobs ?? [])], objectionTo }, announce);
  const { compose, file, path, folder } = user;
  const folders = folderCopies(file, path);
  warnOfIgnored(user, { who: 'the run' }, announce);
  const { networks, file: connected } = await createProjectNetworks(user, start);
  const copies = await createCopies(folders, start);
  const fileCopies = await createFileCopies(file, start);
  const assertions = new Map<string, AssertionMounts>();
  for (const [key, service] of Object.entries(file.services)) {
    const own = start.assertions.folderOf(key);
    const { image, platform } = withOwnImage(service, file);
    const library = await sdkLibraryToMount(start.docker, { folder: own, inside: assertionsInside, image, platform });
    assertions.set(key, { folder: own, library });
  }
  const parts = { networks, copies, fileCopies, kindOf, labels, assertions };
  let project = ownProject(connected, parts);
  using owned = hasProc() ? new OwnedProcesses(run.directory, run.runId) : null;
  const variables = { ...start.variables, ...owned?.environment };
  const onStart = (pid: number): void => void owned?.add('compose', pid);
  const perform = (args: readonly string[]): Promise<string> =>
    runCompose(compose, {
      args: ['--project-name', projectName(name), '-f', '-', ...args],
      // The file may contain secrets, so it is never written.
      input: composeText(project),
      folder,
      secrets,
      environment: variables,
      onStart,
      timeoutMs: startTimeoutMs,
      signal,
    });
  const builders = new Map(
    Object.values(file.services).flatMap(({ build, platform }) =>
      build === undefined ? [] : [[ownImage(build), { build, platform }] as const],
    ),
  );
  const isFirst = [...builders.keys()].some((image) => start.built?.has(image) !== true);
  announce(`${isFirst ? 'building and starting' : 'starting'} the services of ${path} ...`);
  for (const [key, { build, platform }] of builders)
    await builtOnce(start.docker, { built: start.built, key }, async () => {
      await buildImage(build, user, { ...start, variables, platform, onStart });
      return key;
    });
  const imageOf = async (service: string): Promise<string> => {
    const image = project.services[service]?.image ?? '';
    if ((await imageId(start.docker, image)) === null)
      await perform(['pull', service]).catch(complainAbout(path)).catch(failAtImage);
    return image;
  };
  const volumes = new Map<string, NodeVolumes>();
  let onDisks = connected;
  for (const { node, data, diskDirectory } of start.nodes) {
    const own = new NodeVolumes({ ...start, project: user, node, data, imageOf });
    volumes.set(node, own);
    if (diskDirectory !== null) onDisks = await own.putOnDisk(onDisks, diskDirectory);
    signal.throwIfAborted();
  }
  project = ownProject(onDisks, parts);
  await perform(['up', '--detach']).catch(async (error: unknown) => {
    const isOfHealth = error instanceof ComposeFailure && error.message.includes('unhealthy');
    const text = isOfHealth ? await unhealthyService(start.docker, project, labels) : null;
    if (text === null) return complainAbout(path)(error);
    throw new UsageError(
      `${path}: ${hiddenSecrets(text, secrets).replaceAll(/\s+/g, ' ').replace(/: $/, '.').slice(0, 500)}`,
    );
  });
  return { project: user, volumes };
}

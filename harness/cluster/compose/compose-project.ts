import type Docker from 'dockerode';
import { failAtImage, hasProc, hiddenSecrets, type Secrets, UsageError } from '#foundation';
import { sdkLibraryToMount } from '../docker/sdk-library-mount.ts';
import type { AssertionFolders } from '../drivers.ts';
import { OwnedProcesses } from '../left-overs/owned-processes.ts';
import { ComposeFailure, complainAbout, runCompose } from './compose-command.ts';
import type { ComposeFile, ComposeService } from './compose-file.ts';
import { composeText } from './compose-text.ts';
import { createCopies, createFileCopies, folderCopies, kindOf } from './folder-copies.ts';
import { warnOfIgnored } from './ignored-keys.ts';
import { socketObjection } from './mounts.ts';
import { type AssertionMounts, assertionsInside, ownProject, withOwnImage } from './own-project.ts';
import { createProjectNetworks } from './project-networks.ts';
import { type ProjectSource, projectName, readProject, type UserProject } from './read-project.ts';
import { withoutSideServices } from './side-services.ts';
import { unhealthyService } from './unhealthy-service.ts';

/** Images may have to be built and pulled first. */
const startTimeoutMs = 1_800_000;

export type ProjectStart = Readonly<{
  docker: Docker;
  /** They direct Compose to the engine of `docker`. */
  variables: Readonly<Record<string, string>>;
  source: ProjectSource;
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
  run: Readonly<{ runId: string; directory: string }>;
  announce(line: string): void;
  signal: AbortSignal;
}>;

/** Starts the services of a Compose file as a separate project. Everything that it creates has `labels`. @throws UsageError */
export async function startProject(start: ProjectStart): Promise<UserProject> {
  const { source, secrets, name, labels, announce, signal, run } = start;
  const whole = await readProject(source, secrets);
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
  const project = ownProject(connected, { networks, copies, fileCopies, kindOf, labels, assertions });
  using owned = hasProc() ? new OwnedProcesses(run.directory, run.runId) : null;
  const perform: Perform = (args, environment = {}) =>
    runCompose(compose, {
      args: ['--project-name', projectName(name), '-f', '-', ...args],
      // The file may contain secrets, so it is never written.
      input: composeText(project),
      folder,
      secrets,
      environment: { ...start.variables, ...owned?.environment, ...environment },
      onStart: (pid) => void owned?.add('compose', pid),
      timeoutMs: startTimeoutMs,
      signal,
    });
  const builders = buildersIn(project);
  announce(`${builders.length > 0 ? 'building and starting' : 'starting'} the services of ${path} ...`);
  if (builders.length > 0) await buildImages(builders, perform).catch(complainAbout(path)).catch(failAtImage);
  await perform(['up', '--detach']).catch(async (error: unknown) => {
    const isOfHealth = error instanceof ComposeFailure && error.message.includes('unhealthy');
    const text = isOfHealth ? await unhealthyService(start.docker, project, labels) : null;
    if (text === null) return complainAbout(path)(error);
    throw new UsageError(
      `${path}: ${hiddenSecrets(text, secrets).replaceAll(/\s+/g, ' ').replace(/: $/, '.').slice(0, 500)}`,
    );
  });
  return user;
}

/** Builds the image `ownImage(build)`, and starts nothing. @throws UsageError */
export async function buildImage(
  build: NonNullable<ComposeService['build']>,
  { compose, file, folder, path }: UserProject,
  { variables, secrets, signal }: Pick<ProjectStart, 'variables' | 'secrets' | 'signal'>,
): Promise<void> {
  const input = composeText({ secrets: file['secrets'], services: { image: withOwnImage({ build }, file) } });
  const perform: Perform = (args, environment = {}) =>
    runCompose(compose, {
      args: ['--project-name', 'ballotproof', '-f', '-', ...args],
      environment: { ...variables, ...environment },
      timeoutMs: startTimeoutMs,
      input,
      folder,
      secrets,
      signal,
    });
  await buildImages(['image'], perform).catch(complainAbout(path)).catch(failAtImage);
}

type Perform = (args: readonly string[], environment?: Readonly<Record<string, string>>) => Promise<string>;

/** One service for each image that must be built. */
function buildersIn({ services }: ComposeFile): readonly string[] {
  const built = Object.entries(services).filter(([, { build }]) => build !== undefined);
  return [...new Map(built.map(([name, { image }]) => [image, name])).values()];
}

/** Older versions of `docker` use BuildKit only on request, and newer ones refuse the request if they lack the plugin. */
async function buildImages(services: readonly string[], perform: Perform): Promise<void> {
  const args = ['build', ...services];
  if (process.env['DOCKER_BUILDKIT']) return void (await perform(args));
  try {
    await perform(args, { DOCKER_BUILDKIT: '1' });
  } catch (error) {
    if (!(error instanceof ComposeFailure && /buildx|buildkit not supported/i.test(error.message))) throw error;
    await perform(args, { DOCKER_BUILDKIT: '0' });
  }
}

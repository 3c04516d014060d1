import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import { text } from 'node:stream/consumers';
import { errorMessage, shellQuoted, UsageError } from '#foundation';
import type { ImageSource } from '#interfaces';
import { readArchive } from '../images/image-archive.ts';
import { isArchive } from '../images/image-name.ts';
import { buildImage, imageId } from './build-image.ts';
import { folderSources } from './builds/build-sources.ts';
import { isolatedBuild, withoutStepKeys } from './builds/isolated-build.ts';
import { dockerCommand, noDockerCommand } from './docker-command.ts';
import type { Engine } from './engine.ts';
import { type HeldImage, heldImage } from './held-image.ts';
import { baseImages } from './node-image.ts';
import { ownTag } from './tagged-images.ts';
import { debianPreamble, recordDebianVersion } from './versions/debian-build.ts';
import { versionImage } from './versions/version-image.ts';

export type SystemImageRequest = Readonly<{
  system: string;
  source: ImageSource;
  /** Where runs are stored. */
  store: string;
  /** The image into which packages are installed (default: Debian 12). */
  base?: string | undefined;
  announce(line: string): void;
}>;

/** With a label, even a Dockerfile of one line makes a new image, so the user's own image is never removed in its place. */
const label = { name: 'ballotproof.image', value: 'system' } as const;
const installRemedy = 'Install it (https://docs.docker.com/engine/install).';

/**
 * The image of a system. Every call builds it, because only the builder knows all its inputs; the builder's cache makes that fast.
 * That of a version is built once. A named image is pulled unless the engine has it.
 * @throws UsageError when it cannot be built or pulled
 */
export async function systemImage(
  engine: Engine,
  request: SystemImageRequest,
  signal: AbortSignal,
): Promise<HeldImage> {
  const { source, announce } = request;
  if ('folder' in source) return imageOfFolder(engine, { ...request, folder: resolve(source.folder) }, signal);
  if ('packages' in source) return imageOfPackages(engine, { ...request, packages: source.packages }, signal);
  if ('version' in source) {
    const base = await baseImage(engine);
    const tag = tagOf(JSON.stringify([base, source]));
    const labels = { [label.name]: label.value };
    return versionImage(engine, { ...request, source, base, tag, labels }, signal);
  }
  return { id: await pulledImage(engine, source.name, { announce, signal }), [Symbol.asyncDispose]: async () => {} };
}

/** Pulls an image unless the engine has it, and returns its id. @throws UsageError */
export async function pulledImage(
  engine: Engine,
  name: string,
  { announce, signal }: Readonly<{ announce?: (line: string) => void; signal?: AbortSignal }> = {},
): Promise<string> {
  if (isArchive(name)) return loadedImage(engine, name);
  if (!/^[a-z\d[][\w.:/@[\]-]*$/i.test(name)) {
    throw new UsageError(`"${name}" is not the name of an image. A name looks like registry.example/team/app:1.2.`);
  }
  // The engine also refuses to look up a malformed name. The command says what is wrong with it.
  const present = await imageId(engine.docker, name).catch(() => null);
  if (present !== null) return present;
  announce?.(`pulling the image ${name} (first use only) ...`);
  const cause = await dockerCommand(engine, ['pull', name], signal);
  const pulled = cause === null ? await imageId(engine.docker, name) : null;
  if (pulled !== null) return pulled;
  const remedy =
    cause === noDockerCommand
      ? installRemedy
      : 'Check the name, run "docker login" if the image is private, or use "packages" or "dockerfile".';
  throw new UsageError(
    `there is no image ${name} on this machine, and it cannot be pulled: ${cause ?? elsewhere}. ${remedy}`,
  );
}

/** @throws UsageError */
async function loadedImage({ docker }: Engine, path: string): Promise<string> {
  await readArchive(path);
  const answer = await docker.loadImage(createReadStream(path), { quiet: true }).then(text).catch(errorMessage);
  const loaded = /Loaded image(?: ID)?: ([^\\\s]+)/.exec(answer)?.[1];
  const id = loaded === undefined ? null : await imageId(docker, loaded);
  if (id !== null) return id;
  throw new UsageError(
    `the engine cannot load ${path}: ${answer.replaceAll(/\s+/g, ' ').trim()}. Make the archive with "docker save".`,
  );
}

const elsewhere = 'the "docker" command succeeded, but the engine does not have the image';

async function imageOfFolder(
  engine: Engine,
  { system, folder, store, announce }: SystemImageRequest & Readonly<{ folder: string }>,
  signal: AbortSignal,
): Promise<HeldImage> {
  announce(`building the image of ${system} ...`);
  const runs = await runsInContext(folder, store);
  if (runs !== null)
    announce(`The build context contains the stored runs. Add ${runs} to ${join(folder, '.dockerignore')}.`);
  const base = await baseImage(engine); // for a Dockerfile that uses this argument
  const sources = folderSources(folder, { BASE: base });
  const build = ['build', '--build-arg', `BASE=${base}`];
  return heldImage(engine.docker, { repository: repositoryOf({ folder }), tag: ownTag(tagOf(folder)) }, (name) =>
    isolatedBuild(engine.docker, { sources, store }, async (isolation) => {
      const { args, dockerfile, skipsCache } = isolation.of(sources);
      const own = [
        ...Object.entries(args).flatMap((arg) => ['--build-arg', arg.join('=')]),
        ...(dockerfile === null ? [] : ['--file', dockerfile]),
        ...(skipsCache ? ['--no-cache'] : []),
      ];
      const named = ['--force-rm', '--label', `${label.name}=${label.value}`, '--tag', name];
      const variables = { ...engine.variables, ...isolation.variables };
      const failure = await dockerCommand({ variables }, [...build, ...own, ...named, folder], signal);
      const cause = failure ?? ((await imageId(engine.docker, name)) === null ? elsewhere : null);
      if (cause === null) return;
      const remedy = buildRemedy(cause, ['docker', ...build, folder]);
      throw new UsageError(`the image of ${system} could not be built: ${withoutStepKeys(cause)}. ${remedy}`);
    }),
  );
}

function buildRemedy(cause: string, command: readonly string[]): string {
  if (cause === noDockerCommand) return installRemedy;
  if (/requires BuildKit|Unknown flag: \w+|buildx component is missing/i.test(cause)) {
    return 'For BuildKit, install the plugin "docker buildx"; with a "docker" command older than 23, set DOCKER_BUILDKIT=1.';
  }
  return `For the whole output, run: ${command.map(shellQuoted).join(' ')}`;
}

/** The path of the store in `folder`, unless `.dockerignore` seems to cover it. It would change the context with every run. */
async function runsInContext(folder: string, store: string): Promise<string | null> {
  const path = relative(folder, resolve(store));
  const [first = ''] = path.split(sep);
  if (first === '' || first === '..') return null;
  const ignored = await readFile(join(folder, '.dockerignore'), 'utf8').catch(() => '');
  return ignored.includes(first) || /^\*+\s*$/m.test(ignored) ? null : path;
}

/** Installs Debian packages. */
async function imageOfPackages(
  engine: Engine,
  { system, packages, base, announce }: SystemImageRequest & Readonly<{ packages: readonly string[] }>,
  signal: AbortSignal,
): Promise<HeldImage> {
  const install = `apt-get update && apt-get install -y --no-install-recommends ${packages.join(' ')}`;
  const dockerfile = [
    ...debianPreamble(base ?? (await baseImage(engine))),
    `RUN ${install} && rm -rf /var/lib/apt/lists/*`,
    `RUN ${recordDebianVersion(packages[0]?.split(/[=/\s]/)[0] ?? '')} || true\n`, // a virtual package has no version
  ].join('\n');
  const repository = repositoryOf({ packages });
  const tag = tagOf(dockerfile);
  if ((await imageId(engine.docker, `${repository}:${tag}`)) === null) {
    announce(`building the image of ${system} (first use only) ...`);
  }
  return heldImage(engine.docker, { repository, tag }, async (name) => {
    const options = { t: name, labels: { [label.name]: label.value }, abortSignal: signal };
    const failure = await buildImage(
      engine.docker,
      [{ name: 'Dockerfile', content: Buffer.from(dockerfile) }],
      options,
    );
    if (failure === null) return;
    throw new UsageError(`the image of ${system} could not be built: ${failure.error} (${failure.output.join(' | ')})`);
  });
}

/** The repository of the images that are built from a folder, or from packages. */
export function repositoryOf(source: ImageSource): string {
  return 'folder' in source ? 'ballotproof-build' : 'ballotproof-system';
}

function tagOf(source: string): string {
  return createHash('sha256').update(source).digest('hex').slice(0, 16);
}

export async function baseImage({ docker }: Engine): Promise<string> {
  return (await imageId(docker, baseImages.own)) === null ? baseImages.public : baseImages.own;
}

import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { fileTextOrNull, isObject, orElse, readJson, type Secrets, storedHash, UsageError } from '#foundation';
import {
  archiveIdentity,
  composeSources,
  contextDigest,
  engineOrThrow,
  filesOfBuild,
  folderSources,
  imageIdentity,
  readProject,
} from '#harness/cluster';
import type { EndedRun, ImageSource, ProgramOrigin, SystemVersion } from '#interfaces';
import type { Settings, SystemDefinition } from './definition.ts';
import type { LoadedDefinition } from './definition-file.ts';
import { countsInContext, countsInImage } from './nodes/image-files.ts';
import { externalNodes } from './nodes/node-origins.ts';
import { filesOfCommand, holdsCode, isFolder, isSource, realPathOrNull, withImports } from './nodes/program-files.ts';
import { sampleLaunch } from './nodes/sample-launch.ts';
import type { Launch } from './nodes/shared-launch.ts';
import { declaredRoles } from './roles/declared-roles.ts';
import { roleImages } from './roles/role-images.ts';

/** `images`: null if the nodes are programs. `isUnpacked`: those come from their version, and not from the PATH. */
export type BuiltNodes = Readonly<{
  settings: Settings;
  images: readonly ImageSource[] | null;
  isUnpacked: boolean;
  secrets: Secrets;
  run: EndedRun | undefined;
}>;

/** `names`: those of the images that are not built here. `copied`: those of `files` that a Dockerfile reads (default: none). */
type Inputs = Readonly<{ files: readonly string[]; copied?: readonly string[]; names: readonly string[] }>;

/**
 * The `build` of a system, and the `version` of its package. The hash has contents only, and of an image that is built here only the inputs.
 * Another image counts with its files. An image may be known only after a run, which pulls or builds it. @throws if the engine or Compose fails
 */
export async function systemBuild(
  { source, definition, isBundled = false }: LoadedDefinition,
  { settings, images, isUnpacked, secrets, run }: BuiltNodes,
): Promise<Pick<SystemVersion, 'build' | 'hashed' | 'version'>> {
  const folder = definition.folder ?? resolve(dirname(source));
  const external = images === null ? null : externalNodes(definition);
  // The text names the clients and the files of containers. Its absolute paths may be those of a container.
  const text = isBundled ? '' : (fileTextOrNull(source) ?? '').replaceAll(/^\s*(?:#|\/\/).*|(?<![\w.])\/\S*/gm, '');
  const all: readonly Inputs[] = [
    {
      files: isBundled ? [] : [source, ...filesOfCommand(text, folder, false).filter((one) => !isFolder(one))],
      names: [],
    },
    ...(await inputsOfNodes(definition, folder, { settings, images, isUnpacked, secrets })),
  ];
  const files = withImports(
    all.flatMap((one) => one.files),
    folder,
  );
  const ids = await Promise.all(all.flatMap(({ names }) => names.map((name) => identityOf(name, secrets))));
  const hasPackages = images?.some((image) => 'packages' in image || 'version' in image) === true;
  const packages = hasPackages ? versionsIn(run) : [];
  const running = external !== null && 'containers' in external ? await runningImages(run, secrets) : '';
  if ((hasPackages && packages.length === 0) || typeof running !== 'string' || (ids.includes(null) && !run)) return {};
  const copied = new Set(all.flatMap((one) => one.copied ?? []).map(realPathOrNull));
  const contents = await Promise.all(
    files.map((path) => digestOf(path, copied.has(path) ? countsInContext : isSource, secrets)),
  );
  const parts = [...contents, ...ids, ...packages, running, isUnpacked ? settings['version'] : ''].flatMap(
    (part) => part || [],
  );
  const version = images === null ? await installedVersion(definition.packages ?? [], files) : packages.join(', ');
  return {
    ...(version !== '' && { version }),
    ...(parts.length > 0 && {
      build: hash('sha256', JSON.stringify([...new Set(parts)].sort())).slice(0, 12),
      hashed: images === null ? 'programs' : 'images',
    }),
  };
}

/** Where the program of the nodes comes from. @throws UsageError if Compose fails, or the nodes are running already */
export async function originOfLaunch({ source, definition, form, settings, image }: Launch): Promise<ProgramOrigin> {
  if (form === 'image' && definition.containers !== undefined)
    throw new UsageError(`${source} uses containers that are running already, so no other build can take their place.`);
  const folder = definition.folder ?? resolve(dirname(source));
  const images = form === 'image' ? [...roleImages(definition, settings, image).values()] : null;
  const all = await inputsOfNodes(definition, folder, { settings, images, isUnpacked: false, secrets: {} });
  const files = withImports(
    all.flatMap((one) => one.files),
    folder,
  );
  return {
    build: definition.build ?? null,
    programs: files.filter(holdsCode),
    images: all.flatMap(({ names }) => names),
  };
}

async function inputsOfNodes(
  definition: SystemDefinition,
  folder: string,
  { settings, images, isUnpacked, secrets }: Omit<BuiltNodes, 'run'>,
): Promise<readonly Inputs[]> {
  if (images === null)
    return declaredRoles(definition).map(({ definition: role }) => {
      const launch = sampleLaunch(role, 'program', settings).replaceAll(/\\[nt]/g, '\n');
      return { files: filesOfCommand(launch, folder, !isUnpacked), names: [] };
    });
  const external = externalNodes(definition);
  const project = external !== null && 'compose' in external ? await readProject(external, secrets) : null;
  return [...images.map(inputsOfImage), ...(project === null ? [] : inputsOfProject(project))];
}

function inputsOfImage(image: ImageSource): Inputs {
  if ('folder' in image) {
    const copied = filesOfBuild(folderSources(image.folder));
    return { files: copied, copied, names: [] };
  }
  const named = 'name' in image ? [image.name] : [];
  return named[0]?.endsWith('.tar') === true ? { files: named, names: [] } : { files: [], names: named };
}

/** A mounted folder outside of the project belongs to the machine. */
function inputsOfProject({ paths, folder, file }: Awaited<ReturnType<typeof readProject>>): readonly Inputs[] {
  const services = Object.values(file.services);
  const built = services.flatMap(({ image, build }) => (build === undefined ? [] : image));
  return services.map(({ image, build, volumes = [] }) => {
    const mounted = volumes.flatMap((one) => (typeof one === 'string' ? one.split(':')[0] : one.source) ?? []);
    const own = mounted.filter(
      (path) =>
        [folder, `${dirname(folder)}/`].some((top) => path.startsWith(top)) &&
        (isSource(path) || /\.(?:ya?ml|json)$/.test(path)),
    );
    const copied = build === undefined ? [] : filesOfBuild(composeSources(build));
    return {
      files: [...paths, ...own, ...copied],
      copied,
      names: image === undefined || built.includes(image) ? [] : [image],
    };
  });
}

/** Null: the engine does not have it. */
async function identityOf(name: string, secrets: Secrets): Promise<string | null> {
  return imageIdentity(await engineOrThrow(), name, { counts: countsInImage, secrets });
}

/** The images of containers that were running already, by node. Null: no run has recorded them. */
async function runningImages(run: EndedRun | undefined, secrets: Secrets): Promise<string | null> {
  const ids = run && readJson(run.images);
  if (!isObject(ids)) return null;
  const images: unknown[] = [];
  for (const [node, id] of Object.entries(ids)) images.push([node, (await identityOf(String(id), secrets)) ?? id]);
  return JSON.stringify(images);
}

/** A folder without sources counts like a missing one, because a program may have made it. */
async function digestOf(
  path: string,
  counts: (inside: string, top: string) => boolean,
  secrets: Secrets,
): Promise<string | null> {
  if (path.endsWith('.tar') && !isFolder(path))
    return archiveIdentity(path, { counts: countsInImage, secrets }).catch(() => storedHash(path, secrets));
  if (!isFolder(path)) return storedHash(path, secrets);
  const digest =
    fileTextOrNull(join(path, '.gitignore')) === '*\n'
      ? null
      : await contextDigest(path, { store: 'store', counts: (inside) => counts(inside, path) }, secrets);
  return digest === hash('sha256', '') ? null : digest;
}

/** Such as `etcd-server 3.4.23-4 from Debian`, as the images of the nodes have said. */
function versionsIn(run: EndedRun | undefined): readonly string[] {
  const paths = run && orElse(() => readdirSync(run.nodes), []).map((node) => join(run.nodes, node, 'version.txt'));
  return [...new Set(paths?.flatMap((path) => fileTextOrNull(path)?.trim() ?? []))].sort();
}

/** The version of the first package on this machine, if one of `files` belongs to it. Otherwise it is empty. */
async function installedVersion([name]: readonly string[], files: readonly string[]): Promise<string> {
  if (name === undefined) return '';
  const args = ['-W', '-f', '${Package} ${Version}\n${db-fsys:Files}', '--', name];
  const { stdout } = await promisify(execFile)('dpkg-query', args, { timeout: 5000 }).catch(() => ({ stdout: '' }));
  const [version = '', ...owned] = stdout.split('\n').map((line) => line.trim());
  return owned.some((path) => files.includes(path)) ? version : '';
}

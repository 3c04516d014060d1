/**
 * BuildKit trusts names and times in two places, so a build can get the files of another one:
 *
 * - A cache mount is known by its path alone, and tools such as make keep what is newer than its source. So each state of the sources gets
 *   its own mounts. The layer of such a step may come from a build with a foreign mount, so the step gets a key of its own too.
 * - The copy of a context is known by the last name of its folder, and a file is sent again only if its size or its time differs. Even
 *   `--no-cache` keeps that copy. So each folder gets its own copy, and a new one if the time of a file says nothing.
 */
import { hash, randomUUID } from 'node:crypto';
import { lstatSync, mkdirSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import type Docker from 'dockerode';
import { fileHash, fileTextOrNull, orElse } from '#foundation';
import { contextFiles } from '../../images/context-digest.ts';
import { PrivateFolder } from '../../left-overs/private-folder.ts';
import { imageId } from '../build-image.ts';
import { type BuildSources, buildReads, withBases } from './build-sources.ts';
import { namespacePrefix, trimCacheMounts } from './cache-mounts.ts';
import { type Instruction, instructionsOf, mountsOf } from './dockerfile.ts';

/** What a build has to be given. `of` answers for the build itself, and for each that it rests on. */
export type Isolation = Readonly<{
  /** For the environment of the command. */
  variables: Readonly<Record<string, string>>;
  of(sources: BuildSources): IsolatedSources;
}>;

/** `args`: further arguments of the build. `dockerfile`: the path of one to use instead; null: the user's own. `skipsCache`: it must not use cached layers. */
export type IsolatedSources = Readonly<{
  args: Readonly<Record<string, string>>;
  dockerfile: string | null;
  skipsCache: boolean;
}>;

/** A program may set the mode or the name of a file a moment after it has written it. */
const writingMs = 2000;

/** Calls `build` with the settings that make its result depend on its own sources alone. `store`: where runs are stored. */
export async function isolatedBuild(
  docker: Docker,
  { sources, store }: Readonly<{ sources: BuildSources; store: string }>,
  build: (isolation: Isolation) => Promise<void>,
): Promise<void> {
  using folder = new PrivateFolder(tmpdir(), store);
  const all = withBases(sources);
  const namespaces = new Map<BuildSources, string>();
  // Nothing tells what a step reads that is not in the text of the Dockerfile, so its mounts serve only one build.
  const inheriting = new Set<BuildSources>();
  const single: string[] = [];
  for (const one of all) {
    if (await inheritsCacheMount(docker, one)) inheriting.add(one);
    if (withBases(one).some((base) => base.dockerfile.text === '' || inheriting.has(base))) {
      const namespace = `${namespacePrefix}${digestOf([randomUUID()])}`;
      namespaces.set(one, namespace);
      single.push(namespace);
    } else if (withBases(one).some(hasCacheMount)) namespaces.set(one, await namespaceOf(docker, one, store));
  }
  const variables = builderVariables(folder.path, [...all.map((one) => copyKey(one, store)), ...single]);
  const of = (one: BuildSources): IsolatedSources => {
    const namespace = namespaces.get(one);
    if (namespace === undefined) return { args: {}, dockerfile: null, skipsCache: false };
    const dockerfile = keyedDockerfile(one, namespace, join(folder.path, `dockerfile-${all.indexOf(one)}`));
    return { args: { BUILDKIT_CACHE_MOUNT_NS: namespace }, dockerfile, skipsCache: inheriting.has(one) };
  };
  try {
    await build({ variables, of });
  } finally {
    // Nothing tells when remote sources change, so their mounts serve only one build.
    const isRemote = all.some((one) => buildReads(one).isRemote);
    const own = [...namespaces.values()];
    if (own.length > 0) await trimCacheMounts(docker, { kept: own, spent: isRemote ? own : single });
  }
}

/** Writes the settings of Buildx into `folder`. Only builds with the same `key` share the copy of a context. */
export function builderVariables(folder: string, key: readonly unknown[]): Isolation['variables'] {
  // Buildx adds this file to the name of a context's copy. Without the user's settings it also takes the builder in the engine,
  // because another one would not see the engine's images, and would keep its result to itself.
  writeFileSync(join(folder, '.buildNodeID'), digestOf(key));
  // With an attestation, which has the time in it, each cached build would be a new image in the containerd store.
  return { BUILDX_CONFIG: folder, BUILDX_BUILDER: '', BUILDX_NO_DEFAULT_ATTESTATIONS: '1' };
}

/** The text of a Dockerfile in which each step with a cache mount has a key of `namespace`. */
export function withStepKeys(text: string, namespace: string): string {
  return instructionsOf(text)
    .filter(mountsCache)
    .reduceRight((rest, { flagsAt }) => `${rest.slice(0, flagsAt)} ${keyFlag(namespace)}${rest.slice(flagsAt)}`, text);
}

/** The output of a builder without the flag that only the copy of the Dockerfile has. */
export function withoutStepKeys(printed: string): string {
  return printed.replaceAll(new RegExp(` ${keyFlag(`${namespacePrefix}\\w+`)}`, 'g'), '');
}

/** A secret that nobody gives is not mounted, but its name is a part of the key of the step. The name of a cache mount is not. */
export function keyFlag(namespace: string): string {
  return `--mount=type=secret,id=${namespace}`;
}

function hasCacheMount({ dockerfile: { text } }: BuildSources): boolean {
  return instructionsOf(text).some(mountsCache);
}

/** Whether an `ONBUILD` of a base has one. Such a step cannot get a key of its own. */
async function inheritsCacheMount(docker: Docker, sources: BuildSources): Promise<boolean> {
  const bases = withBases(sources).filter((one) => one !== sources);
  if (bases.some((one) => /^\s*ONBUILD\s/im.test(one.dockerfile.text) && hasCacheMount(one))) return true;
  for (const name of buildReads(sources).images.filter((one) => /^\w[\w./:@-]*$/.test(one))) {
    const image = (await docker
      .getImage(name)
      .inspect()
      .catch(() => null)) as { Config?: { OnBuild?: readonly string[] | null } } | null;
    if (image?.Config?.OnBuild?.flatMap((step) => instructionsOf(step)).some(mountsCache) === true) return true;
  }
  return false;
}

function mountsCache(instruction: Instruction): boolean {
  return mountsOf(instruction).some(({ type = '' }) => /^cache$|\$/i.test(type));
}

/** Writes a copy into `folder`, in which each line keeps its number. Null: the Dockerfile cannot be read here. */
function keyedDockerfile(
  { dockerfile: { path, text } }: BuildSources,
  namespace: string,
  folder: string,
): string | null {
  if (text === '') return null;
  const copy = join(folder, 'Dockerfile');
  mkdirSync(folder, { recursive: true });
  writeFileSync(copy, withStepKeys(text, namespace));
  const ignored = path === null ? null : fileTextOrNull(`${path}.dockerignore`);
  if (ignored !== null) writeFileSync(`${copy}.dockerignore`, ignored);
  return copy;
}

/** It is the same for equal sources in any folder. */
async function namespaceOf(docker: Docker, sources: BuildSources, store: string): Promise<string> {
  const parts: unknown[] = [];
  for (const one of withBases(sources)) {
    const { images, isRemote } = buildReads(one);
    parts.push(one.dockerfile.text, one.args, one.options, isRemote && [one.context, one.contexts]);
    for (const image of images) parts.push(await imageId(docker, image).catch(() => null));
    for (const { context, path } of readFiles(one, store)) {
      const content = orElse(() => readlinkSync(path), null) ?? (await fileHash(path).catch(() => null));
      parts.push([relative(context, path), orElse(() => lstatSync(path).mode, 0), content]);
    }
  }
  return `${namespacePrefix}${digestOf(parts)}`;
}

/** The folders, and the last change of each file whose time was set by a program such as tar or `cp -p`. */
function copyKey(sources: BuildSources, store: string): unknown {
  const { context, dockerfile } = sources;
  const rules = [dockerfile.path ?? '', `${dockerfile.path}.dockerignore`, join(context, '.dockerignore')];
  const files = readFiles(sources, store);
  const backdated = [...rules, ...files.map(({ path }) => path)].flatMap((path) => {
    const { mtimeMs = 0, ctimeMs = 0 } = orElse(() => (rules.includes(path) ? statSync : lstatSync)(path), null) ?? {};
    return Math.abs(ctimeMs - mtimeMs) > writingMs ? [path, ctimeMs] : [];
  });
  return [context, dockerfile.path, [...buildReads(sources).paths.keys()], backdated];
}

function readFiles(sources: BuildSources, store: string): readonly Readonly<{ context: string; path: string }>[] {
  return [...buildReads(sources).paths].flatMap(([context, read]) => {
    const isNear = (path: string): boolean =>
      read.some((one) => join(path, '/').startsWith(join(one, '/')) || one.startsWith(join(path, '/')));
    const dockerfile = context === sources.context ? sources.dockerfile.path : null;
    const listed = (counts: (path: string) => boolean): readonly string[] =>
      contextFiles(context, { store, counts, dockerfile }).map((name) => join(context, name));
    const near = listed(isNear);
    // The builder follows a link that an instruction names, which may lead anywhere in the context.
    const hasLink = near.some((path) => orElse(() => lstatSync(path).isSymbolicLink(), false));
    return (hasLink ? listed(() => true) : near).map((path) => ({ context, path }));
  });
}

export function digestOf(parts: readonly unknown[]): string {
  return hash('sha256', JSON.stringify(parts)).slice(0, 24);
}

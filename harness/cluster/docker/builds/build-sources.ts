import { isAbsolute, join } from 'node:path';
import { fileTextOrNull } from '#foundation';
import { instructionsOf, readsOf } from './dockerfile.ts';

/** What the build of one image is given, by the key `dockerfile` or by a Compose file. */
export type BuildSources = Readonly<{
  /** An absolute path, or the address of a repository. */
  context: string;
  /** `path` null: the text is in a Compose file. The text is empty if it cannot be read here. */
  dockerfile: Readonly<{ path: string | null; text: string }>;
  args: Readonly<Record<string, unknown>>;
  /** The further contexts by name: each is an absolute path, an address, or another build. */
  contexts: Readonly<Record<string, string | BuildSources>>;
  /** Whatever else decides the result, such as the target. */
  options: Readonly<Record<string, unknown>>;
}>;

/** Those of the Dockerfile in a folder. */
export function folderSources(folder: string, args: BuildSources['args'] = {}): BuildSources {
  return { context: folder, dockerfile: dockerfileAt(join(folder, 'Dockerfile')), args, contexts: {}, options: {} };
}

/** The Dockerfile that a builder reads for a path. In place of a missing `Dockerfile`, it takes `dockerfile`. */
export function dockerfileAt(given: string): Readonly<{ path: string; text: string }> {
  for (const path of isAbsolute(given) ? [given, given.replace(/\/Dockerfile$/, '/dockerfile')] : []) {
    const text = fileTextOrNull(path);
    if (text !== null) return { path, text };
  }
  return { path: given, text: '' };
}

/** `paths`: by the folder of their context. `images`: names, which may also be those of stages. `isRemote`: it fetches sources too. */
export type BuildReads = Readonly<{
  paths: ReadonlyMap<string, readonly string[]>;
  images: readonly string[];
  isRemote: boolean;
}>;

/** What a build reads itself, without the builds that it rests on. A pattern or a variable stands for the whole folder around it. */
export function buildReads({ context, dockerfile, args, contexts }: BuildSources): BuildReads {
  const paths = new Map<string, readonly string[]>();
  const images = new Set<string>();
  let isRemote = !isAbsolute(context);
  for (const { from, path } of readsOf(instructionsOf(dockerfile.text), args)) {
    const place = from === null ? context : (contexts[from] ?? contexts[from.toLowerCase()] ?? `${imagePrefix}${from}`);
    if (typeof place !== 'string') continue;
    if (place.startsWith(imagePrefix)) images.add(place.slice(imagePrefix.length));
    else if (!isAbsolute(place) || /^(?:\w+:\/\/|git@)/.test(path)) isRemote = true;
    else paths.set(place, [...(paths.get(place) ?? []), join(place, join('/', path.replace(/[^/]*[*?[$].*/, '')))]);
  }
  return { paths, images: [...images], isRemote };
}

/** A build after all those that it rests on. */
export function withBases(sources: BuildSources): readonly BuildSources[] {
  const bases = Object.values(sources.contexts).filter((one) => typeof one !== 'string');
  return [...new Set([...bases.flatMap(withBases), sources])];
}

/** The Dockerfiles of a build and of those that it rests on, and the files and folders of this machine that they read. */
export function filesOfBuild(sources: BuildSources): readonly string[] {
  return withBases(sources).flatMap((one) => [one.dockerfile.path ?? [], ...buildReads(one).paths.values()].flat());
}

const imagePrefix = 'docker-image://';

import { isObject, UsageError } from '#foundation';
import { buildReads } from '../docker/builds/build-sources.ts';
import { instructionsOf } from '../docker/builds/dockerfile.ts';
import { basesKey, buildOf, imageName } from './built-images.ts';
import { composeSources } from './compose-build.ts';
import type { ComposeFile, ComposeService } from './compose-file.ts';

type Build = NonNullable<ComposeService['build']>;

/**
 * The service with `basesKey`, so that its `build` alone says how its image is made, whichever services of `file` start. An image that its
 * Dockerfile names and another service builds becomes a further context, because the engine has at most an old one. @throws UsageError
 */
export function withBaseBuilds(service: ComposeService, file: ComposeFile): ComposeService {
  return service.build === undefined ? service : { ...service, build: withBasesOf(service.build, file, []) };
}

/** `above`: the builds that rest on this one. A Dockerfile may begin with the image that it replaces, so a circle ends at the engine's image. */
function withBasesOf(build: Build, file: ComposeFile, above: readonly string[]): Build {
  const chain = [...above, JSON.stringify(build)];
  const keys: Exclude<Build, string> = typeof build === 'string' ? { context: build } : build;
  const named = isObject(keys['additional_contexts']) ? keys['additional_contexts'] : {};
  const baseAt = (place: unknown): Build | undefined => {
    const [, kind, name = ''] = /^(service:|docker-image:\/\/)(.*)/.exec(String(place)) ?? [];
    if (kind === undefined) return undefined;
    const base = kind === 'service:' ? file.services[name]?.build : buildOf({ image: name }, file);
    return chain.includes(JSON.stringify(base)) ? undefined : base;
  };
  const sources = composeSources(build);
  const stages = instructionsOf(sources.dockerfile.text).flatMap(({ keyword, words: [from = '', , name] }) =>
    keyword === 'FROM' && name !== undefined ? { from, name: name.toLowerCase() } : [],
  );
  const implied = buildReads({ ...sources, contexts: {} }).images.flatMap((image) => {
    const [name, place] = [imageName(image), `docker-image://${image}`];
    if (name in named || baseAt(place) === undefined) return [];
    // A further context also replaces the stage of its name.
    const stage = stages.find((one) => one.name === name);
    if (stage === undefined) return [[name, place] as const];
    if (image === name && stage.from !== name) return [];
    throw new UsageError(
      `${sources.dockerfile.path ?? '"dockerfile_inline"'}: the stage ${name} has the name of an image that another service builds; rename the stage.`,
    );
  });
  const contexts = { ...named, ...Object.fromEntries(implied) };
  const bases = Object.entries(contexts).flatMap(([name, place]) => {
    const base = baseAt(place);
    return base === undefined ? [] : [[name, withBasesOf(base, file, chain)] as const];
  });
  return bases.length === 0 ? build : { ...keys, additional_contexts: contexts, [basesKey]: Object.fromEntries(bases) };
}

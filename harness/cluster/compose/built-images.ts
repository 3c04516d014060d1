import { createHash } from 'node:crypto';
import { isObject } from '#foundation';
import { ownTag } from '../docker/tagged-images.ts';
import type { ComposeFile, ComposeService } from './compose-file.ts';

/** The name of an image without the parts that Docker adds by default, so that `kv` equals `docker.io/library/kv:latest`. */
export function imageName(image: string): string {
  return image
    .replace(/^(index\.)?docker\.io\//, '')
    .replace(/^library\//, '')
    .replace(/:latest$/, '');
}

/** The `build` that makes the image of a service: its own, or that of another service with this image. */
export function buildOf(
  { image, build }: ComposeService,
  { name: project, services }: ComposeFile,
): ComposeService['build'] {
  if (build !== undefined || image === undefined) return build;
  // Without `image`, Compose names the image after the project and the service.
  const builder = Object.entries(services).find(
    ([name, other]) =>
      other.build !== undefined &&
      (other.image === undefined ? [`${project}-${name}`, `${project}_${name}`] : [imageName(other.image)]).includes(
        imageName(image),
      ),
  );
  return builder?.[1].build;
}

/** In a `build`, this key has the `build` of each service that `additional_contexts` names, by the name of its context. */
export const basesKey = 'x-bases';

/**
 * The service with `basesKey`, so that its `build` alone says how its image is made, whichever of `all` services start. Compose refuses a
 * circle of builds.
 */
export function withBaseBuilds(service: ComposeService, all: ComposeFile['services'], depth = 0): ComposeService {
  const { build } = service;
  const named = typeof build === 'object' && build['additional_contexts'];
  if (typeof build !== 'object' || !isObject(named) || depth > Object.keys(all).length) return service;
  const bases = Object.entries(named).flatMap(([name, place]) => {
    const base = all[/^service:(.*)/.exec(String(place))?.[1] ?? ''];
    return base?.build === undefined ? [] : [[name, withBaseBuilds(base, all, depth + 1).build] as const];
  });
  return bases.length === 0 ? service : { ...service, build: { ...build, [basesKey]: Object.fromEntries(bases) } };
}

/** The name of a built image in runs. The user's own image is not replaced. */
export function ownImage(build: ComposeService['build']): string {
  return `ballotproof-compose:${ownTag(createHash('sha256').update(JSON.stringify(build)).digest('hex').slice(0, 16))}`;
}

import { createHash } from 'node:crypto';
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

/** In a `build`, this key has the `build` of each service that it rests on, by the name of its context. */
export const basesKey = 'x-bases';

/** The name of a built image in runs. The user's own image is not replaced. */
export function ownImage(build: ComposeService['build']): string {
  return `ballotproof-compose:${ownTag(createHash('sha256').update(JSON.stringify(build)).digest('hex').slice(0, 16))}`;
}

import type Docker from 'dockerode';
import { failAtImage, type Secrets } from '#foundation';
import type { ComposeVariables } from '#interfaces';
import { withAssertionVariables } from '../assertion-files.ts';
import type { Engine } from '../docker/engine.ts';
import { pulledImage } from '../docker/system-image.ts';
import { imageSettings } from '../images/image-settings.ts';
import { serviceSettings } from '../simulated/compose-settings.ts';
import { buildOf, ownImage } from './built-images.ts';
import { buildImage } from './compose-build.ts';
import { assertionsInside } from './own-project.ts';
import type { ProjectSource } from './read-project.ts';
import { type ServiceVariant, serviceVariants } from './service-variants.ts';

/** What a new container has in place of the settings of the old one. */
export type ContainerVariant = Pick<
  Docker.ContainerCreateOptions,
  'Image' | 'Entrypoint' | 'Cmd' | 'Env' | 'User' | 'WorkingDir' | 'StopSignal'
>;

/** `built`: the images that need no further build; it adds to them. */
type VariantsRequest = Readonly<{
  node: string;
  all: readonly ComposeVariables[];
  built: Set<string>;
  secrets: Secrets;
  store: string;
  signal: AbortSignal;
}>;

/** The settings of a node's container with each of these variables, by `variantKey`. It fetches their images. @throws UsageError */
export async function containerVariants(
  engine: Engine,
  source: ProjectSource,
  request: VariantsRequest,
): Promise<ReadonlyMap<string, ContainerVariant>> {
  const variants = new Map<string, ContainerVariant>();
  for (const variant of await serviceVariants(source, request)) {
    const { Id, Config } = await engine.docker.getImage(await imageOf(engine, variant, request)).inspect();
    const config = { ...Config, Entrypoint: [Config.Entrypoint ?? []].flat(), Healthcheck: null };
    const settings = serviceSettings(variant.service, imageSettings({ config }));
    variants.set(variant.key, {
      Image: Id,
      Entrypoint: [...settings.entrypoint],
      Cmd: [...settings.command],
      Env: Object.entries(withAssertionVariables(assertionsInside, settings.variables)).map((one) => one.join('=')),
      User: settings.user,
      WorkingDir: settings.folder,
      StopSignal: settings.stopSignal,
    });
  }
  return variants;
}

async function imageOf(
  engine: Engine,
  { service, project, hasOtherImage }: ServiceVariant,
  { built, secrets, store, signal }: VariantsRequest,
): Promise<string> {
  const build = buildOf(service, project.file);
  if (build === undefined) return pulledImage(engine, service.image ?? '', { signal }).catch(failAtImage);
  if (hasOtherImage && !built.has(ownImage(build)))
    await buildImage(build, project, { ...engine, secrets, store, signal });
  built.add(ownImage(build));
  return ownImage(build);
}

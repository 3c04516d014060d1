import { posix } from 'node:path';
import { invariant } from '#foundation';
import type { System } from '#interfaces';
import { hostAddress } from '#simulator';
import { type ExportRequest, exportedImage } from '../images/exported-image.ts';
import type { UnpackedImage } from '../images/image-cache.ts';
import { composeServices } from './compose-services.ts';
import { nameFiles, type PreparedServices, type Service, type ServiceImage } from './service.ts';

/** `sources`: as in `SimulationRequest`. */
export type Prepared = PreparedServices & Readonly<{ sources: Readonly<Record<string, string>> }>;

/** `pinned`: the ids of the images of a stored run, by container. */
export type PrepareRequest = Omit<ExportRequest, 'system' | 'pinned'> &
  Readonly<{ pinned: Readonly<Record<string, string>>; hasDiskFaults: boolean }>;

/** The name under which a run records the image of its upgrade. */
export const upgradeName = '(upgrade)';

/** Exports the images of a system, and describes its containers. Only this step may need an engine. @throws UsageError */
export async function prepareServices(system: System, request: PrepareRequest): Promise<Prepared> {
  const { name, nodes, container: setup, upgrade: wanted } = system;
  invariant(setup !== undefined, 'the plan has checked that the system has an image');
  const { image: source, data = [] } = setup;
  if ('compose' in source) return composeServices(system, source, request);
  invariant(
    !('containers' in source || 'installation' in source),
    'the plan has checked that the image can be exported',
  );
  const asked = (container = ''): ExportRequest => ({ ...request, system: name, pinned: request.pinned[container] });
  const image = await exportedImage(source, asked(nodes[0]));
  const upgrade = wanted?.image === undefined ? null : await exportedImage(wanted.image, asked(upgradeName));
  const hosts = nodes.map((node, index) => ({
    name: node,
    hostname: node,
    address: hostAddress(node, index),
    aliases: [],
  }));
  const services = hosts.map(
    (host): Service => ({
      ...host,
      image: withoutRoot(image),
      mounts: diskFolders(data, request.hasDiskFaults ? image.settings.volumes : []).map((target, place) => ({
        kind: 'disk',
        name: String(place),
        target,
      })),
      files: nameFiles(host, hosts),
      needs: {},
      restart: null,
      keepsInput: false,
      hooks: [],
      published: {},
    }),
  );
  const sources = Object.fromEntries([image, upgrade ?? image].map(({ id, root }) => [id, root]));
  return { services, upgrade: upgrade && withoutRoot(upgrade), sources };
}

/** `data`, and the volumes of the image that lie outside it. */
export function diskFolders(data: readonly string[], volumes: readonly string[]): readonly string[] {
  const isCovered = (volume: string): boolean => data.some((path) => !posix.relative(path, volume).startsWith('..'));
  return [...data, ...volumes.filter((volume) => !isCovered(volume))];
}

function withoutRoot({ id, settings, hasShell }: UnpackedImage): ServiceImage {
  return { id, settings, hasShell };
}

import type { ContainerMount, RunAs, Sysctls } from '#simulator';
import type { ImageSettings } from '../images/image-settings.ts';

/** An image as the controller knows it. `id` is also its key among the sources of the simulation. */
export type ServiceImage = Readonly<{ id: string; settings: ImageSettings; hasShell: boolean }>;

/** How a command differs from the main process of its container. */
export type CommandSettings = RunAs & Readonly<{ variables: Readonly<Record<string, string>> }>;

export type StartCondition = 'service_started' | 'service_healthy' | 'service_completed_successfully';

/** A container of a simulated run: a node, or a side service of a Compose file. It has no path of the real machine. */
export type Service = Readonly<{
  name: string;
  /** Its settings are those of the service. */
  image: ServiceImage;
  /** Its image after an upgrade; absent: it is the same. */
  upgrade?: ServiceImage;
  /** What a Compose service runs with other variables, by `variantKey`. Absent: it gets none. */
  variants?: Readonly<Record<string, ServiceImage>>;
  hostname: string;
  address: string;
  /** The subnet of that address, if its Compose file names one. */
  subnet?: string;
  /** Its other host names. */
  aliases: readonly string[];
  mounts: readonly ContainerMount[];
  /**
   * Only in a run with new containers. `lost`: the targets of the mounts that are on its disk, but in no volume. `promised`: as
   * `promisedVolumes`.
   */
  renewal?: Readonly<{ lost: readonly string[]; promised: readonly string[]; keepsHostname: boolean }>;
  /** Texts by path, such as /etc/hosts. */
  files: Readonly<Record<string, string>>;
  /** The permissions of some of `files`. */
  modes?: Readonly<Record<string, number>>;
  /** What it waits for, by service. */
  needs: Readonly<Record<string, StartCondition>>;
  /** Those of `needs` that may fail. */
  optional?: readonly string[];
  /** After which exits it starts again by itself, and how often. */
  restart: Readonly<{ after: 'failure' | 'any'; times: number | null }> | null;
  /** Absent: the usual limit. */
  memoryBytes?: number | undefined;
  /** Absent: it has the defaults. */
  sysctls?: Sysctls;
  /** Whether its standard input stays open. */
  keepsInput: boolean;
  /** Whether it has `init: true` (default: false). */
  hasInit?: boolean;
  /** As in `Container`. In Docker, only a node of a definition keeps its network while it is stopped. */
  losesNames?: boolean;
  /** Its time to end after the signal of a stop. Absent: the usual one. */
  stopGraceMs?: number | undefined;
  /** They run after its first start. */
  hooks: readonly (Readonly<{ words: readonly string[] }> & CommandSettings)[];
  /** Port on the host → its port. */
  published: Readonly<Record<number, number>>;
}>;

/** What the command prepares for the controller of nodes that run images. The nodes come first, in their order. */
export type PreparedServices = Readonly<{ services: readonly Service[] }>;

/** The name under which a run records the image of an upgraded node. */
export function upgradeName(node: string): string {
  return `${node}(upgrade)`;
}

/** The files with which a container finds the others. `more`: further lines of /etc/hosts. */
export function nameFiles(
  own: Pick<Service, 'name' | 'hostname' | 'address' | 'aliases'>,
  all: readonly Pick<Service, 'name' | 'hostname' | 'address' | 'aliases'>[],
  more: readonly string[] = [],
): Readonly<Record<string, string>> {
  const lines = [own, ...all.filter(({ name }) => name !== own.name)].map(
    ({ name, hostname, address, aliases }) => `${address} ${[...new Set([hostname, name, ...aliases])].join(' ')}`,
  );
  return {
    '/etc/hosts': `${['127.0.0.1 localhost', '::1 localhost ip6-localhost', ...more, ...lines].join('\n')}\n`,
    '/etc/hostname': `${own.hostname}\n`,
    '/etc/resolv.conf': '',
  };
}

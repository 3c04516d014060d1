import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { orElse } from '#foundation';
import type { ComposeFile } from './compose-file.ts';
import { type Mount, mountOf } from './mounts.ts';

/** These differ between machines, and a simulation has its own. */
const machinePaths = /^\/(?:proc|sys|dev)(?:\/|$)|^\/etc\/(?:localtime|timezone|machine-id)$/;

/**
 * The volumes in which a service keeps its state: it can write to them, and they begin without files of this machine. If `isShared`, other
 * services have them too, but only read them or are jobs that end.
 */
export function stateVolumes(
  { services }: ComposeFile,
  name: string,
): readonly (Mount & Readonly<{ isShared: boolean }>)[] {
  const isJob = (service: string): boolean =>
    Object.values(services).some((one) => one.depends_on?.[service]?.condition === 'service_completed_successfully');
  const others = Object.entries(services).flatMap(([other, { volumes = [] }]) =>
    other === name
      ? []
      : volumes
          .map(mountOf)
          .map((mount) => ({ id: volumeId(mount), writes: mount.read_only !== true && !isJob(other) })),
  );
  return (services[name]?.volumes ?? []).map(mountOf).flatMap((mount) => {
    const own = volumeId(mount);
    const sharing = others.filter(({ id }) => id !== null && id === own);
    const isState = mount.read_only !== true && beginsEmpty(mount) && !sharing.some(({ writes }) => writes);
    return isState ? [{ ...mount, isShared: sharing.length > 0 }] : [];
  });
}

/** The paths at which the file promises to keep the data of a service. Others may write there too. */
export function promisedVolumes({ services }: ComposeFile, name: string): readonly string[] {
  const mounts = (services[name]?.volumes ?? []).map(mountOf);
  return mounts.filter((mount) => mount.read_only !== true && beginsEmpty(mount)).map(({ target }) => target);
}

/** The name of a volume, or the path of a host folder without links; null: it is anonymous. */
export function volumeId({ type, source }: Mount): string | null {
  return type === 'bind' && source !== undefined ? orElse(() => realpathSync(source), source) : (source ?? null);
}

export function isOfMachine(mount: Mount): boolean {
  return mount.type === 'bind' && [mount.source, volumeId(mount)].some((path) => machinePaths.test(path ?? ''));
}

function beginsEmpty(mount: Mount): boolean {
  const { type, source } = mount;
  if (type !== 'bind' || source === undefined) return type === 'volume';
  return (
    !isOfMachine(mount) &&
    (!existsSync(source) || orElse(() => readdirSync(source).every((entry) => entry.startsWith('.')), false))
  );
}

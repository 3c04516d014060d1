import { posix } from 'node:path';
import type { ContainerMount } from '#simulator';
import { kindOf } from '../compose/folder-copies.ts';
import { innerTarget, isWithin, realFolder } from '../compose/mounts.ts';
import type { Service } from './service.ts';

/** The mount of a host folder, and the real path of that. */
type Folder = Readonly<{ path: string; mount: Exclude<ContainerMount, { kind: 'memory' }> }>;

/**
 * Lets services see each other's files if one host folder lies in another. The inner one becomes a part of a writable outer one. If it is on
 * a disk, or nobody writes the outer one, it is mounted there instead. `sources`: the paths, by the keys in the mounts.
 */
export function withNestedFolders<One extends Pick<Service, 'name' | 'mounts'>>(
  services: readonly One[],
  sources: Readonly<Record<string, string>>,
): readonly One[] {
  const folderOf = (mount: ContainerMount, node: string): Folder | null => {
    if (mount.kind === 'memory') return null;
    const path = sources[mount.source ?? ''];
    if (path === undefined || kindOf(path) === 'file') return null;
    return { path: realFolder(path), mount: mount.kind === 'disk' ? { node, ...mount } : mount };
  };
  const written = services
    .flatMap(({ name, mounts }) => mounts.flatMap((mount) => folderOf(mount, name) ?? []))
    .filter(({ mount }) => mount.isReadOnly !== true);
  const separate = written.filter((one) => one.mount.kind === 'disk' || !written.some((outer) => isBelow(one, outer)));
  const innermostFirst = [...new Map(separate.map((one) => [one.path, one])).values()].toSorted(
    (one, other) => other.path.length - one.path.length,
  );
  return services.map((service) => {
    const mounts = service.mounts.flatMap((mount): readonly ContainerMount[] => {
      const own = folderOf(mount, service.name);
      if (own === null) return [mount];
      const { target, isReadOnly = false } = own.mount;
      const inner = innermostFirst.flatMap((other) => {
        const path = innerTarget(other.path, { source: own.path, target }, service.mounts);
        return path === null ? [] : { ...other.mount, target: path, isReadOnly };
      });
      const home = innermostFirst.find(({ path }) => isWithin(own.path, path));
      if (home === undefined || home.path === own.path) return [mount, ...inner];
      return [{ ...home.mount, target, isReadOnly, part: posix.relative(home.path, own.path) }, ...inner];
    });
    return { ...service, mounts };
  });
}

function isBelow(inner: Folder, outer: Folder): boolean {
  return inner.path !== outer.path && isWithin(inner.path, outer.path);
}

/** Decides which volumes of a service a real fault may unmount or erase without harm to another service. */

import { posix } from 'node:path';
import { type ComposeService, instancesOf, isJob } from './compose-file.ts';
import { kindOf } from './folder-copies.ts';
import { isWithin, type Mount, mountOf, realFolder } from './mounts.ts';
import { isOfMachine, promisedVolumes, type StateProject, stateVolumes, volumeId } from './state-volumes.ts';

/** `isAdded`: it stands for a folder of `data` that lies in no volume. */
export type OwnVolume = Mount & Readonly<{ isAdded?: boolean }>;

/**
 * A writable volume that the service `by` mounts too, or a part of it, or a folder around it. `isState`: as in `stateVolumes`.
 * `isOnlyPrepared`: only jobs have it too, and as a whole.
 */
export type SharedVolume = Readonly<{ target: string; by: string; isState: boolean; isOnlyPrepared: boolean }>;

/**
 * The volumes with the state of a service that no running service has too. With `data`, they are those that have these folders. `ofImage`: each
 * `VOLUME` of its image.
 */
export function ownVolumes(
  project: StateProject,
  name: string,
  { data, ofImage }: Readonly<{ data: readonly string[]; ofImage: readonly string[] }>,
): readonly OwnVolume[] {
  const { volumes = [], tmpfs = [], volumes_from: borrowed, read_only: isReadOnly } = project.file.services[name] ?? {};
  const inMemory = [tmpfs].flat().map((text) => ({ type: 'tmpfs', target: String(text).replace(/:.*/, '') }));
  const given: readonly Mount[] = [...volumes.map(mountOf), ...inMemory];
  const isFree = (path: string): boolean => !given.some(({ target }) => posix.relative(target, path) === '');
  const isLinked = borrowed !== undefined || Object.values(project.file.services).some((one) => borrows(one, name));
  const implied = (isLinked ? [] : ofImage).filter(isFree).map((target) => ({ type: 'volume', target }));
  const held = sharedVolumes(project, name).filter(({ isOnlyPrepared }) => !isOnlyPrepared);
  const isOwn = (mount: Mount): boolean => isWritable(mount) && !held.some(({ target }) => target === mount.target);
  if (data.length === 0) return [...stateVolumes(project, name).filter(isOwn), ...implied];
  const all = [...given, ...implied];
  const hasData = ({ target }: Mount): boolean => data.some((path) => isWithin(path, target) || isWithin(target, path));
  // A disk must not make a folder writable.
  const added = (isReadOnly === true ? [] : data).filter((path) => !all.some(({ target }) => isWithin(path, target)));
  return [...all.filter(hasData).filter(isOwn), ...added.map((target) => ({ type: 'volume', target, isAdded: true }))];
}

/** The paths of the writable host folders that a disk does not get by default, because they are large or have the sources of the project. */
export function sparedFolders(project: StateProject, name: string): readonly string[] {
  const promised = promisedVolumes(project, name);
  const mounts = (project.file.services[name]?.volumes ?? []).map(mountOf);
  return mounts.filter((mount) => isWritable(mount) && !promised.includes(mount.target)).map(({ target }) => target);
}

/** The writable volumes of a service that it does not have for itself. */
export function sharedVolumes(project: StateProject, name: string): readonly SharedVolume[] {
  const { file } = project;
  const state = stateVolumes(project, name).map(({ target }) => target);
  const mountsOf = (service: string): readonly Mount[] => (file.services[service]?.volumes ?? []).map(mountOf);
  const started = Object.keys(file.services).filter((service) => instancesOf(file.services[service] ?? {}) > 0);
  return mountsOf(name)
    .filter(isWritable)
    .flatMap((mount) => {
      const id = volumeId(mount);
      const overlapping = started.filter((one) => mountsOf(one).some((other) => overlapsPartly(mount, other)));
      const users = started.filter(
        (one) =>
          one !== name &&
          (borrows(file.services[one] ?? {}, name) ||
            mountsOf(one).some((other) => id !== null && volumeId(other) === id)),
      );
      const [holder] = [...users.filter((one) => !isJob(file, one)), ...overlapping];
      const by = holder ?? users[0];
      const { target } = mount;
      return by === undefined
        ? []
        : { target, by, isState: state.includes(target), isOnlyPrepared: holder === undefined };
    });
}

function borrows({ volumes_from: lenders = [] }: ComposeService, lender: string): boolean {
  return [lenders].flat().some((text) => String(text).split(':').includes(lender));
}

function isWritable(mount: Mount): boolean {
  const { type, source = '', read_only: isReadOnly } = mount;
  if (isReadOnly === true || isOfMachine(mount)) return false;
  return type === 'bind' ? ['folder', 'missing'].includes(kindOf(source)) : type === 'volume';
}

/** Whether one has a part of the other: a host path within a host folder, or a `subpath` of a volume. */
function overlapsPartly(one: Mount, other: Mount): boolean {
  if (one.source === undefined || other.source === undefined || one.type !== other.type || isOfMachine(other))
    return false;
  if (one.type !== 'bind') return one.source === other.source && 'subpath' in Object(other['volume']);
  const [own, theirs] = [realFolder(one.source), realFolder(other.source)];
  return own !== theirs && (isWithin(own, theirs) || isWithin(theirs, own));
}

import { realpathSync } from 'node:fs';
import { posix } from 'node:path';
import { orElse, UsageError } from '#foundation';
import type { ComposeFile, ComposeService, MountedVolume } from './compose-file.ts';

/** A mounted volume in the long form of the Compose file. */
export type Mount = Exclude<MountedVolume, string>;

/** `volume` in the long form. Paths are absolute, as `config` prints them. */
export function mountOf(volume: MountedVolume): Mount {
  if (typeof volume !== 'string') return volume;
  const [first = '', second, mode = ''] = volume.split(':');
  if (second === undefined) return { type: 'volume', target: first };
  return {
    type: first.startsWith('/') ? 'bind' : 'volume',
    source: first,
    target: second,
    ...(mode.split(',').includes('ro') && { read_only: true }),
    ...(mode.split(',').includes('nocopy') && { volume: { nocopy: true } }),
  };
}

/** Whether a path is this folder, or lies in it. */
export function isWithin(path: string, folder: string): boolean {
  return posix.relative(folder, path).split('/')[0] !== '..';
}

/** An absolute path of this machine without links. Its last parts may be missing. */
export function realFolder(path: string): string {
  return orElse(() => realpathSync(path), null) ?? posix.join(realFolder(posix.dirname(path)), posix.basename(path));
}

/**
 * Where a container sees the host folder `inner` through its mount of another folder. Null: it is not below that, or one of the container's
 * other mounts hides it.
 */
export function innerTarget(
  inner: string,
  { source, target }: Readonly<{ source: string; target: string }>,
  mounts: readonly Readonly<{ target: string }>[],
): string | null {
  if (inner === source || !isWithin(inner, source)) return null;
  const path = posix.join(target, posix.relative(source, inner));
  return mounts.some((other) => isWithin(path, other.target) && !isWithin(target, other.target)) ? null : path;
}

const engineSockets = ['/var/run/docker.sock', '/run/docker.sock', '/run/podman/podman.sock'];
/** Kernel directories, which cannot be copied. */
const kernelFolders = /^\/(proc|sys|dev)(\/|$)/;

/** `missing` paths become folders when a container starts; `other`: sockets and devices. */
export type PathKind = 'folder' | 'file' | 'missing' | 'other';

/**
 * The folders of this machine that a container of `file` may write to.
 * @throws UsageError when a container could reach others through the engine's socket
 */
export function writableFolders(
  file: ComposeFile,
  { path, kindOf }: Readonly<{ path: string; kindOf(path: string): PathKind }>,
): readonly string[] {
  const folders = new Set<string>();
  for (const [name, { volumes = [] }] of Object.entries(file.services)) {
    for (const { type, source, read_only: isReadOnly } of volumes.map(mountOf)) {
      if (type !== 'bind' || source === undefined) continue;
      if (hasEngineSocket(source)) {
        throw new UsageError(
          `${path}: the service ${name} could reach other containers through the socket of the engine in ${source}; remove this volume.`,
        );
      }
      const isFolder = ['folder', 'missing'].includes(kindOf(source)) && !kernelFolders.test(source);
      // The engine would create a missing one.
      if (isFolder && (isReadOnly !== true || kindOf(source) === 'missing')) folders.add(source);
    }
  }
  return [...folders];
}

/** Why a service starts in no environment, and what to do; null: it does not mount the socket of the engine. */
export function socketObjection({ volumes = [] }: ComposeService): string | null {
  const found = volumes.map(mountOf).find(({ type, source }) => type === 'bind' && source && hasEngineSocket(source));
  return found === undefined ? null : `it mounts the socket of the engine in ${found.source}. Remove this volume`;
}

function hasEngineSocket(source: string): boolean {
  return engineSockets.some((socket) => socket === source || socket.startsWith(`${source.replace(/\/$/, '')}/`));
}

import { posix } from 'node:path';
import { UsageError } from '#foundation';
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
      if (isReadOnly !== true && isFolder) folders.add(source);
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

import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Command } from '#interfaces';
import type { Injector } from '#simulator/tracer';
import { machinePath } from '../machine/machine-files.ts';
import { type User, usualUser } from '../machine/users.ts';

/** The files that the programs of a host see. A path of a program is not a path of the supervisor. */
export interface Root {
  /** Whether the host ends with its main process. */
  readonly isContainer: boolean;
  /** Whether its main process stands for the process 1 of a container (default: false). */
  readonly hasFirstProcess?: boolean;
  /** As in `Container`. */
  readonly losesNames?: boolean;
  /** Roots with the same origin have the same programs. */
  readonly origin: string;
  readonly hostname: string;
  /** Where programs see the disk. */
  readonly diskFolders: readonly string[];
  /** The first descriptors of the main process, in place of the usual ones. */
  readonly standardStreams?: readonly number[];
  /** Of a process that the supervisor starts. */
  readonly user: User;
  /** The supervisor's path, without links in its folders, and with `follows` also in its last name. On the disk it is below the data directory. */
  outside(path: string, follows: boolean): string;
  /** What a program gets when it opens an absolute path: that file, another one, or null for none. */
  replacement(path: string): string | null;
  /** The file of the real machine on which the run depends if a program reads `path`; null: none. */
  input(path: string): string | null;
  /** The mount point of the volume that has `path`; null: none has it. */
  volumeOf(path: string): string | null;
  /** Whether a path of the supervisor lies in the container, and in none of its mounts. Absent: it is no container. */
  isOfImage?(path: string): boolean;
  /** Call it before each start of the host's main process. */
  beginLife(command: Command): void;
  /** Moves a new process into it. */
  enter(injector: Injector, pid: number, folder?: string): void;
  /** Forgets shared memory, as a power failure does. */
  loseMemory(): void;
}

/** Where a node can open a descriptor of the supervisor. */
export const supervisorDescriptors = '/sys/supervisor';

/** Files there are no inputs of the run. */
const ownFiles = /^\/(?:proc|sys|dev|run\/ballotproof(?!\/(?:home|node_modules|3)\/))\//;

export function machineInput(path: string): string | null {
  return ownFiles.test(path) || machinePath(path) !== path ? null : path;
}

/** The links there would lead to the files of the supervisor. */
export function isKernelPath(path: string): boolean {
  return /^\/(?:proc|dev(?!\/shm\/))\//.test(path);
}

/** The controller and its clients have the root of the supervisor. */
export function supervisorRoot(hostname: string): Root {
  const nothing = (): void => undefined;
  return {
    isContainer: false,
    origin: '',
    hostname,
    diskFolders: [],
    user: usualUser,
    outside: withoutLinks,
    replacement: machinePath,
    input: machineInput,
    volumeOf: () => null,
    beginLife: nothing,
    enter: nothing,
    loseMemory: nothing,
  };
}

function withoutLinks(path: string, follows: boolean): string {
  if (isKernelPath(path)) return path;
  try {
    return follows ? realpathSync.native(path) : join(realpathSync.native(dirname(path)), basename(path));
  } catch {
    return follows ? withoutLinks(path, false) : path;
  }
}

import { closeSync, openSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { forgetRun, orElse } from '#foundation';
import { check, syscall } from '#simulator/tracer';
import { __WALL, CLONE_NEWIPC, CLONE_NEWNS, ERRNO, F_GETFD, SYS, WNOHANG } from '#simulator/tracer/constants';

/**
 * All that one run gets from the kernel: its own mounts and shared memory, descriptors, and process ids. The hosts make their own networks.
 * Only the main thread enters it, so the supervisor must not use the asynchronous functions of `node:fs`.
 */
export class RunSpace {
  readonly #folder = orElse(() => process.cwd(), '/');
  readonly #root = rootIdentity();
  readonly #lasting = new Set(openDescriptors());
  readonly #outerMounts = openSync('/proc/self/ns/mnt', 'r');

  constructor() {
    check(syscall(SYS.unshare, CLONE_NEWNS | CLONE_NEWIPC), 'making the namespaces of a run');
  }

  /** Call it when all programs have ended. False: something of the run is left, so the supervisor must not take another one. */
  leave(): boolean {
    let reaped: number;
    do reaped = syscall(SYS.wait4, -1, 0, __WALL | WNOHANG);
    while (reaped > 0);
    if (reaped !== -ERRNO.ECHILD || syscall(SYS.setns, this.#outerMounts, CLONE_NEWNS) < 0) return false;
    if (rootIdentity() !== this.#root) return false; // `setns` has undone a chroot around the command
    orElse(() => process.chdir(this.#folder), undefined);
    for (const descriptor of openDescriptors()) if (!this.#lasting.has(descriptor)) closeSync(descriptor);
    // A thread that Node starts between two runs must not take the id of a node.
    writeFileSync('/proc/sys/kernel/ns_last_pid', '1');
    forgetRun();
    return true;
  }
}

function rootIdentity(): string {
  const { dev, ino } = statSync('/', { bigint: true });
  return `${dev}/${ino}`;
}

/** The listing also has the descriptor through which it was read. */
function openDescriptors(): readonly number[] {
  return readdirSync('/proc/self/fd')
    .map(Number)
    .filter((descriptor) => syscall(SYS.fcntl, descriptor, F_GETFD) >= 0);
}

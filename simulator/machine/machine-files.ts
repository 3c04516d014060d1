/** The machine that programs see: one processor, 4 GiB, and one user. Files that tell about the real one are replaced or hidden. */
import { hostAddress } from '../network/host-address.ts';
import { places } from '../places.ts';
import type { HostNetworks } from '../protocol.ts';
import { userId } from './users.ts';

export const memoryBytes: number = 4 * 2 ** 30;

const kilobytes = (bytes: number): string => `${bytes / 1024} kB`;

/** The replaced files by path. `/proc/self` stands for any process. */
export function machineFiles(nodes: readonly string[], networks?: HostNetworks): Readonly<Record<string, string>> {
  const hosts = nodes.map((node, index) => `${hostAddress(node, index, networks)} ${node}\n`);
  const [all, half] = [kilobytes(memoryBytes), kilobytes(memoryBytes / 2)];
  return {
    '/etc/hosts': `127.0.0.1 localhost clients\n${hosts.join('')}`,
    '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files\n',
    '/etc/resolv.conf': '',
    '/etc/passwd': `root:x:0:0::/root:/bin/sh\nballotproof:x:${userId}:${userId}::${places.home}:/bin/sh\n`,
    '/etc/group': `root:x:0:\nballotproof:x:${userId}:\n`,
    '/proc/cpuinfo': 'processor\t: 0\nmodel name\t: simulated\ncpu MHz\t\t: 1000.000\ncpu cores\t: 1\n\n',
    '/proc/meminfo': `MemTotal: ${all}\nMemFree: ${half}\nMemAvailable: ${half}\nSwapTotal: 0 kB\nSwapFree: 0 kB\n`,
    '/proc/stat': 'cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 0\n',
    '/proc/loadavg': '0.00 0.00 0.00 1/1 1\n',
    '/proc/uptime': '1000.00 1000.00\n',
    '/proc/net/if_inet6': `${'1'.padStart(32, '0')} 01 80 10 80       lo\n`,
    '/proc/sys/net/core/somaxconn': '4096\n',
    '/proc/sys/vm/overcommit_memory': '1\n',
    '/proc/self/stat': `1 (program) R${' 0'.repeat(19)} 67108864 4096${' 0'.repeat(28)}\n`,
    '/proc/self/statm': '16384 4096 0 0 0 0 0\n',
    '/proc/self/status': 'Name:\tprogram\nVmSize:\t65536 kB\nVmRSS:\t16384 kB\nThreads:\t1\n',
    '/sys/devices/system/cpu/online': '0\n',
    '/sys/devices/system/cpu/possible': '0\n',
    '/sys/devices/system/cpu/present': '0\n',
  };
}

const replaced: ReadonlySet<string> = new Set(Object.keys(machineFiles([])));
/** The parts of procfs that are the same in equal runs. */
const shown = /^\/proc\/self(?:\/(?:exe|cwd|root|fd|maps|cmdline|environ|auxv|comm|task)(?:\/.*)?)?$/;
/** A JVM would share its statistics there with JVMs of other runs that have the same process id. */
const hidden = /^\/(?:proc(?:\/|$)|sys(?:\/|$)|tmp\/hsperfdata_|etc\/(?:localtime|timezone|machine-id|hostname)$)/;

/** What a program gets when it opens an absolute path: that file, another one, or null for none. */
export function machinePath(path: string): string | null {
  const general = path.replace(/^\/proc\/(?:\d+|self|thread-self)(?:\/task\/\d+)?(?=\/|$)/, '/proc/self');
  if (replaced.has(general)) return places.staged + general;
  return hidden.test(general) && !shown.test(general) ? null : path;
}

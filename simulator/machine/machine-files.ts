/** The machine that programs see: usually one processor, 4 GiB, and one user. Files that tell about the real one are replaced or hidden. */
import { architecture } from '#simulator/tracer/architecture';
import { hostAddress } from '../network/host-address.ts';
import { places } from '../places.ts';
import type { HostNetworks } from '../protocol.ts';
import { kernelFiles } from './kernel-files.ts';
import { userId } from './users.ts';

/** The replaced files by path. `/proc/self` stands for any process. */
export function machineFiles(
  nodes: readonly string[],
  networks?: HostNetworks,
  processors = 1,
): Readonly<Record<string, string>> {
  const hosts = nodes.map((node, index) => `${hostAddress(node, index, networks)} ${node}\n`);
  return {
    ...kernelFiles,
    '/etc/hosts': `127.0.0.1 localhost clients\n${hosts.join('')}`,
    '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns\n',
    '/etc/resolv.conf': '',
    '/etc/passwd': `root:x:0:0::/root:/bin/sh\nballotproof:x:${userId}:${userId}::${places.home}:/bin/sh\n`,
    '/etc/group': `root:x:0:\nballotproof:x:${userId}:\n`,
    '/proc/cpuinfo': Array.from({ length: processors }, (_, number) =>
      architecture.cpuinfo.replace('0', String(number)),
    ).join(''),
    ...(processors > 1 &&
      Object.fromEntries(
        ['online', 'possible', 'present'].map((name) => [`/sys/devices/system/cpu/${name}`, `0-${processors - 1}\n`]),
      )),
    '/proc/net/if_inet6': `${'1'.padStart(32, '0')} 01 80 10 80       lo\n`,
  };
}

/** With the folders of /sys and /proc/sys, which programs list. */
const replaced: ReadonlySet<string> = new Set(
  Object.keys(machineFiles([])).flatMap((path) => {
    const folders = path.split('/').map((_, at, names) => names.slice(0, at).join('/'));
    return [path, ...folders.filter((folder) => /^(?:\/proc)?\/sys/.test(folder))];
  }),
);
/** The parts of procfs that are the same in equal runs. */
const shown = /^\/proc(?:\/self(?:\/(?:exe|cwd|root|fd|maps|cmdline|environ|auxv|comm|task)(?:\/.*)?)?)?$/;
/** A JVM would share its statistics there with JVMs of other runs that have the same process id. */
const hidden = /^\/(?:proc(?:\/|$)|sys(?:\/|$)|tmp\/hsperfdata_|etc\/(?:localtime|timezone|machine-id|hostname)$)/;

/** What a program gets when it opens an absolute path: that file, another one, or null for none. */
export function machinePath(path: string): string | null {
  const general = path.replace(/^\/proc\/(?:\d+|self|thread-self)(?:\/task\/\d+)?(?=\/|$)/, '/proc/self');
  if (replaced.has(general)) return places.staged + general;
  return hidden.test(general) && !shown.test(general) ? null : path;
}

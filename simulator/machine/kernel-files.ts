/** The files of /proc and /sys that servers read, and that never change. The settings are those that servers ask for in production. */

export const usualMemoryBytes: number = 4 * 2 ** 30;
export const kernelRelease = '6.1.0';
export const asyncRequestsMax = 65_536;

const zeros = (count: number): string => ' 0'.repeat(count);
const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** A line for each name. Those in `others` have the value 0. */
export function table(values: object, others: string, line: (name: string, value: unknown) => string): string {
  const rows = [...Object.entries(values), ...words(others).map((name) => [name, 0] as const)];
  return rows.map(([name, value]) => `${line(name, value)}\n`).join('');
}

export const inKilobytes = (name: string, value: unknown): string => `${`${name}:`.padEnd(16)}${String(value)} kB`;

/** Files with one line each, by folder. */
const lines: Readonly<Record<string, Readonly<Record<string, string | number>>>> = {
  '/proc': {
    cmdline: 'root=/dev/vda ro',
    loadavg: '0.00 0.00 0.00 1/1 1',
    swaps: 'Filename\tType\tSize\tUsed\tPriority',
    version: `Linux version ${kernelRelease} (ballotproof@simulator) (gcc) #1`,
  },
  '/proc/self': {
    cgroup: '0::/',
    coredump_filter: '00000033',
    cpuset: '/',
    oom_adj: 0,
    oom_score: 0,
    oom_score_adj: 0,
    schedstat: '0 0 0',
    statm: '16384 4096 0 0 0 0 0',
  },
  '/proc/sys/fs': {
    'aio-max-nr': asyncRequestsMax,
    'aio-nr': 0,
    'file-max': 2 ** 20,
    'file-nr': `1024\t0\t${2 ** 20}`,
    nr_open: 2 ** 20,
    'pipe-max-size': 2 ** 20,
  },
  '/proc/sys/kernel': {
    cap_last_cap: 40,
    core_pattern: 'core',
    ngroups_max: 65_536,
    osrelease: kernelRelease,
    ostype: 'Linux',
    pid_max: 32_768,
    'random/entropy_avail': 256,
    sem: '32000\t1024000000\t500\t32000',
    'threads-max': 65_536,
  },
  '/proc/sys/net': {
    'core/rmem_default': 212_992,
    'core/rmem_max': 212_992,
    'core/somaxconn': 4096,
    'core/wmem_default': 212_992,
    'core/wmem_max': 212_992,
    'ipv4/ip_local_port_range': '32768\t60999',
    'ipv4/tcp_fastopen': 0,
    'ipv4/tcp_keepalive_intvl': 75,
    'ipv4/tcp_keepalive_probes': 9,
    'ipv4/tcp_keepalive_time': 7200,
    'ipv4/tcp_max_syn_backlog': 4096,
    'ipv4/tcp_rmem': '4096\t131072\t6291456',
    'ipv4/tcp_syncookies': 1,
    'ipv4/tcp_wmem': '4096\t16384\t4194304',
  },
  '/proc/sys/vm': {
    max_map_count: 1_048_576,
    nr_hugepages: 0,
    overcommit_memory: 1,
    overcommit_ratio: 50,
    swappiness: 1,
    zone_reclaim_mode: 0,
  },
  '/sys/devices/system/cpu': {
    'cpu0/topology/core_cpus': 1,
    'cpu0/topology/core_id': 0,
    'cpu0/topology/core_siblings': 1,
    'cpu0/topology/physical_package_id': 0,
    'cpu0/topology/thread_siblings': 1,
    'cpu0/topology/thread_siblings_list': 0,
    kernel_max: 0,
    online: 0,
    possible: 0,
    present: 0,
  },
  '/sys/kernel/mm/transparent_hugepage': {
    defrag: 'always defer defer+madvise madvise [never]',
    enabled: 'always madvise [never]',
    hpage_pmd_size: 2 ** 21,
  },
};

/** The files that tell how much memory a host has. Half of it is always free. `hasGroup`: a control group sets the limit. */
export function memoryFiles(bytes: number, { hasGroup }: Readonly<{ hasGroup: boolean }>): Record<string, string> {
  const all = Math.floor(bytes / 1024);
  const half = Math.floor(bytes / 2048);
  return {
    '/proc/meminfo':
      table(
        { MemTotal: all, MemFree: half, MemAvailable: half, CommitLimit: half },
        `Buffers Cached SwapCached Active Inactive Active(file) Inactive(file) SwapTotal SwapFree Dirty Writeback AnonPages Mapped Shmem Slab
        SReclaimable SUnreclaim Committed_AS`,
        inKilobytes,
      ) + 'HugePages_Total: 0\nHugePages_Free: 0\nHugepagesize: 2048 kB\n',
    '/proc/sys/kernel/shmall': `${Math.floor(all / 4)}\n`,
    '/proc/sys/kernel/shmmax': `${bytes}\n`,
    '/proc/vmstat': table(
      { nr_free_pages: Math.floor(half / 4) },
      'pgpgin pgpgout pswpin pswpout pgfault pgmajfault oom_kill',
      (name, value) => `${name} ${String(value)}`,
    ),
    ...(hasGroup && {
      '/sys/fs/cgroup/cgroup.controllers': 'memory\n',
      '/sys/fs/cgroup/memory.current': `${1024 * half}\n`,
      '/sys/fs/cgroup/memory.high': 'max\n',
      '/sys/fs/cgroup/memory.max': `${bytes}\n`,
      '/sys/fs/cgroup/memory.swap.max': '0\n',
    }),
  };
}

const interfaces = `Inter-|   Receive                                                |  Transmit
 face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
    lo:${zeros(16)}
  eth0:${zeros(16)}
`;

/** By path. `/proc/self` stands for any process. */
export const kernelFiles: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.entries(lines).flatMap(([folder, files]) =>
      Object.entries(files).map(([name, line]) => [`${folder}/${name}`, `${line}\n`]),
    ),
  ),
  '/proc/diskstats': ` 240 0 vdb${zeros(17)}\n 241 0 vda${zeros(17)}\n`,
  '/proc/filesystems': 'nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\n\text4\n',
  ...memoryFiles(usualMemoryBytes, { hasGroup: false }),
  '/proc/net/dev': interfaces,
  '/proc/partitions': 'major minor  #blocks  name\n\n 240 0 16777216 vdb\n 241 0 16777216 vda\n',
  '/proc/self/io': table(
    {},
    'rchar wchar syscr syscw read_bytes write_bytes cancelled_write_bytes',
    (name) => `${name}: 0`,
  ),
};

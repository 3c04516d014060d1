/** The settings of the kernel that a container can change, and that the simulated network follows. */

/** The values that a container is given, by names such as `net.core.somaxconn`. */
export type Sysctls = Readonly<Record<string, string>>;

export type SimulatedSysctl = keyof typeof simulatedSysctls;

/** `initial` is the default of Linux. */
export const simulatedSysctls = {
  'net.core.somaxconn': { initial: 4096, min: 0, max: 2_147_483_647 },
  'net.ipv4.tcp_keepalive_time': { initial: 7200, min: 1, max: 2_147_483 },
  'net.ipv4.tcp_keepalive_intvl': { initial: 75, min: 1, max: 2_147_483 },
  'net.ipv4.tcp_keepalive_probes': { initial: 9, min: 0, max: 255 },
  'net.ipv4.tcp_orphan_retries': { initial: 0, min: 0, max: 255 },
  'net.ipv4.tcp_retries2': { initial: 15, min: 0, max: 255 },
  'net.ipv4.tcp_syn_retries': { initial: 6, min: 1, max: 127 },
  'net.ipv6.bindv6only': { initial: 0, min: 0, max: 1 },
} as const;

export function isSimulatedSysctl(name: string): name is SimulatedSysctl {
  return Object.hasOwn(simulatedSysctls, name);
}

export function sysctlNumber(given: Sysctls | undefined, name: SimulatedSysctl): number {
  return Number(given?.[name] ?? simulatedSysctls[name].initial);
}

/** The text of a file in /proc/sys. It also shows the given values that have no effect. Undefined: the file is the same on all hosts. */
export function sysctlText(given: Sysctls | undefined, path: string): string | undefined {
  const name = /^\/proc\/sys\/(.+\/.+)/.exec(path)?.[1]?.replaceAll('/', '.');
  if (given === undefined || name === undefined) return undefined;
  const value = isSimulatedSysctl(name) ? sysctlNumber(given, name) : given[name]?.replaceAll(/ +/g, '\t');
  return value === undefined ? undefined : `${value}\n`;
}

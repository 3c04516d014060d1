import { readlinkSync, realpathSync } from 'node:fs';
import { fileTextOrNull, identifyProcess, orElse, type ProcessIdentity, readProcessStat } from '#foundation';
import { numbersIn } from '../injectors/with-descendants.ts';
import { openPaths } from '../node-processes.ts';
import { listeners } from './listening-ports.ts';

/** `isProved`: whether the node has certainly started it. */
export type Daemon = Readonly<{ process: ProcessIdentity; name: string; ports: readonly number[]; isProved: boolean }>;

export type DaemonSigns = Readonly<{
  /** The start of the node's first command, in clock ticks since the boot. */
  sinceTicks: number;
  /** The folder of the node. */
  folder: string;
  /** The ports of all its starts. */
  givenPorts: ReadonlySet<number>;
  /** The client port of its latest start. An earlier one may belong to somebody else by now. */
  port: number | undefined;
  /** Whether a process is known to belong to a node, and so is no daemon. */
  isKnown(pid: number): boolean;
}>;

/**
 * The servers that may have left the session of a node and overwritten their environment. The proof needs both a port and the folder of the
 * node, because a person's own tools may work in that folder, and any program may get a free port.
 */
export function daemonsOf({ sinceTicks, folder, givenPorts, port, isKnown }: DaemonSigns): readonly Daemon[] {
  const real = orElse(() => realpathSync(folder), folder);
  const candidates = numbersIn('/proc').flatMap((pid) => {
    if ((readProcessStat(pid)?.startTicks ?? -1) < sinceTicks || isKnown(pid)) return [];
    const process = identifyProcess(pid);
    const paths = [orElse(() => readlinkSync(`/proc/${pid}/cwd`), ''), ...openPaths(pid).values()];
    return process !== null && paths.some((path) => path.startsWith('socket:')) ? [{ process, paths }] : [];
  });
  const all = candidates.length === 0 ? [] : (listeners() ?? []);
  return candidates.flatMap(({ process, paths }) => {
    const open = new Set(paths);
    const ports = [...new Set(all.filter(({ path }) => open.has(path)).map((one) => one.port))];
    const isInFolder = paths.some((path) => `${path}/`.startsWith(`${real}/`));
    if (!ports.some((one) => isInFolder || one === port)) return [];
    const name = fileTextOrNull(`/proc/${process.pid}/comm`)?.trim() ?? '';
    return { process, name, ports, isProved: isInFolder && ports.some((one) => givenPorts.has(one)) };
  });
}

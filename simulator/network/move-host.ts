import { statSync, writeFileSync } from 'node:fs';
import { fileTextOrNull } from '#foundation';
import type { Host } from '../machine/host.ts';
import { ipOf, ipText } from './addresses.ts';

/** Makes a comment of a line of /etc/hosts while its container is stopped. */
export const stoppedMark = '#stopped ';

/** The address at the start of a line, and the blank after it. */
const addressOfLine = new RegExp(`^(?:${stoppedMark})?([\\d.]+)([ \\t])`, 'gm');

/** Gives a container that is down another address. Its names lead there, and its old address answers nothing. */
export function moveHost(host: Host, ip: number): void {
  const moves = new Map([[host.ip, ip]]);
  host.formerIps.add(host.ip).delete(ip);
  host.ip = ip;
  for (const node of host.world.nodes) updateHostsFile(node, moves);
}

/** Lets all containers find a new one by its host name. */
export function renameHost(host: Host, hostname: string): void {
  host.laterHostname = hostname;
  for (const node of host.world.nodes) updateHostsFile(node, new Map());
}

/** Takes the names of a container away at its end, or gives them back. A container that is down gets a new file at its start. */
export function setNamesLost(host: Host, isLost: boolean): void {
  if (host.hasLostNames === isLost) return;
  host.hasLostNames = isLost;
  for (const node of host.world.nodes) if (node.processes.size > 0) updateHostsFile(node, new Map());
}

/**
 * Replaces addresses in the /etc/hosts of a container, and hides the names that others have lost. By default, it has the addresses of the
 * start of the run. A line with a tab is one that Docker writes into the file too, so it is never hidden.
 */
export function updateHostsFile(
  host: Host,
  moves: ReadonlyMap<number, number> = new Map(host.world.nodes.map(({ firstIp, ip }) => [firstIp, ip])),
): void {
  if (!host.root.isContainer) return;
  const path = host.root.outside('/etc/hosts', true);
  const before = fileTextOrNull(path) ?? '';
  const added = host.world.nodes.flatMap(({ ip, laterHostname: name }) =>
    name === null || before.includes(` ${name}\n`) ? [] : `${ipText(ip)} ${name}\n`,
  );
  const stopped = host.world.nodes.flatMap((node) => (node.hasLostNames && node !== host ? ipText(node.ip) : []));
  const updated = (lines: string, moved: typeof moves): string =>
    lines.replaceAll(addressOfLine, (_, old: string, blank: string) => {
      const ip = moved.get(ipOf(old));
      const address = ip === undefined ? old : ipText(ip);
      return `${blank === ' ' && stopped.includes(address) ? stoppedMark : ''}${address}${blank}`;
    });
  const text = updated(before, moves) + updated(added.join(''), new Map());
  if (text === before) return;
  writeFileSync(path, text);
  // The resolvers of Go and others read the file again only if its time has changed.
  const { dev, ino } = statSync(path);
  host.touch(dev, ino);
}

import { statSync, writeFileSync } from 'node:fs';
import { fileTextOrNull } from '#foundation';
import type { Host } from '../machine/host.ts';
import { ipOf, ipText } from './addresses.ts';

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

/** Replaces addresses in the /etc/hosts of a container. By default, it has those of the start of the run. */
export function updateHostsFile(
  host: Host,
  moves: ReadonlyMap<number, number> = new Map(host.world.nodes.map(({ firstIp, ip }) => [firstIp, ip])),
): void {
  if (!host.root.isContainer) return;
  const path = host.root.outside('/etc/hosts', true);
  const before = fileTextOrNull(path) ?? '';
  const text = before.replaceAll(/^[\d.]+(?=\s)/gm, (address) => {
    const ip = moves.get(ipOf(address));
    return ip === undefined ? address : ipText(ip);
  });
  const added = host.world.nodes.flatMap(({ ip, laterHostname: name }) =>
    name === null || text.includes(` ${name}\n`) ? [] : `${ipText(ip)} ${name}\n`,
  );
  if (text === before && added.length === 0) return;
  writeFileSync(path, text + added.join(''));
  // The resolvers of Go and others read the file again only if its time has changed.
  const { dev, ino } = statSync(path);
  host.touch(dev, ino);
}

import { lstatSync, readdirSync } from 'node:fs';
import { orElse } from '#foundation';
import type { Host } from '../machine/host.ts';

/** Whether one of the hosts has written the file at a path of the supervisor, or any file below it. */
export function hasNewFile(path: string, hosts: readonly Host[]): boolean {
  const status = lstatSync(path, { throwIfNoEntry: false });
  if (status?.isDirectory() === true)
    return orElse(() => readdirSync(path), []).some((name) => hasNewFile(`${path}/${name}`, hosts));
  return status?.isFile() === true && hosts.some((host) => host.touchedAtNs(status.dev, status.ino) !== undefined);
}

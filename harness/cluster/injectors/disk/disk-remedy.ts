import { existsSync } from 'node:fs';
import { controllerVariable } from '../controller-variable.ts';

/** Why nodes cannot have dedicated disks on this machine, with the remedy; null: they can. */
export function missingDisks(): string | null {
  if (process.env[controllerVariable] !== undefined) return 'a controller in a container cannot mount disks';
  if (process.getuid?.() !== 0) return 'each node needs a mounted disk, which requires root: use sudo';
  if (!existsSync('/dev/loop-control')) return 'there are no loop devices: run "modprobe loop"';
  return null;
}

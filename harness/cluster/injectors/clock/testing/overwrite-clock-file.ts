import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Sabotage: changes the clocks of `node` directly, bypassing its cluster. `setting` is in libfaketime's format. */
export function overwriteClockFile(runDirectory: string, node: string, setting: string): void {
  const path = join(runDirectory, 'nodes', node, 'clock', 'faketime');
  writeFileSync(`${path}.sabotage`, `${setting}\n`);
  renameSync(`${path}.sabotage`, path);
}

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Command, ProcessSetup, ProcessStart } from '#interfaces';

/** Writes the files of one start of a local process, and returns its command. `pathHere` translates a path of the node. */
export function preparedCommand(
  setup: ProcessSetup,
  start: ProcessStart & Readonly<{ filesFolder: string }>,
  pathHere?: (path: string) => string,
): Command {
  writeStartFiles(setup, start, pathHere);
  return setup.command(start);
}

export function writeStartFiles(
  setup: ProcessSetup,
  start: ProcessStart & Readonly<{ filesFolder: string }>,
  pathHere: (path: string) => string = (path) => path,
): void {
  for (const [name, text] of Object.entries(setup.files?.(start) ?? {})) {
    const path = join(pathHere(start.filesFolder), name);
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    rmSync(path, { force: true }); // the node may have made it read-only
    writeFileSync(path, text, { mode: 0o600 });
  }
}

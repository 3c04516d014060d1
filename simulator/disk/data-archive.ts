/** A disk passes from one simulation to another as an archive. So its holes, modes and inode numbers do not depend on a real file system. */
import { execFileSync } from 'node:child_process';
import { helperProgram } from '#foundation';

/** Writes the archive of `data` into `folder`. */
export function packData(data: string, folder: string): void {
  tar(['--create', '--sparse', '--sort=name', '.'], data, folder);
}

/** Fills `data` from the archive in `folder`. Programs see the start of the run as the time of each file. */
export function unpackData(data: string, folder: string): void {
  tar(['--extract', '--same-permissions', '--no-same-owner', '--touch'], data, folder);
}

function tar(options: readonly string[], data: string, folder: string): void {
  execFileSync(helperProgram('tar'), ['--file', `${folder}/data.tar`, '--directory', data, ...options], {
    stdio: 'pipe',
  });
}

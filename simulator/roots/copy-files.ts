import {
  chmodSync,
  copyFileSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
} from 'node:fs';

/** Copies a folder in the order of the names, so that the copy is the same on every machine. A missing one becomes an empty one. */
export function copyFiles(from: string, to: string): void {
  const status = lstatSync(from, { throwIfNoEntry: false });
  if (status === undefined) return void mkdirSync(to, { recursive: true });
  if (status.isDirectory()) {
    mkdirSync(to, { recursive: true });
    chmodSync(to, status.mode);
    for (const name of readdirSync(from).toSorted()) copyFiles(`${from}/${name}`, `${to}/${name}`);
  } else if (status.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
  else if (status.isFile()) copyFileSync(from, to);
  else return;
  lutimesSync(to, status.mtime, status.mtime);
}

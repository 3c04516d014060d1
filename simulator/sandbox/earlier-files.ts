import {
  closeSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { invariant, orElse } from '#foundation';
import { bind, makeReadOnly, mountMemory } from './mounts.ts';

const O_PATH = 0x200000;

/** Shows copies of earlier files at their paths, only in the supervisor's namespace. `copies`: as in `SimulationRequest.earlierFiles`. */
export function showEarlierFiles(copies: Readonly<Record<string, string>>): void {
  const inMemory = new Set<string>();
  for (const path of Object.keys(copies).filter((file) => !existsSync(file))) {
    let folder = dirname(path);
    while (!existsSync(folder)) folder = dirname(folder);
    // A mount on the root would not cover it.
    invariant(path === resolve(path) && realpathSync(folder) !== '/', 'a missing file is made only in memory', {
      path,
    });
    if (!inMemory.has(folder)) moveToMemory(folder);
    mkdirSync(dirname(path), { recursive: true });
    for (let made = dirname(path); made !== dirname(folder); made = dirname(made)) inMemory.add(made);
    // A link that leads nowhere has been left out, so nothing is written through it.
    writeFileSync(path, '', { flag: 'wx' });
  }
  for (const [path, copy] of Object.entries(copies)) {
    bind(copy, path);
    makeReadOnly(path);
  }
}

/** Covers a folder with one that has the same entries, so that a new entry does not reach the real one. */
function moveToMemory(folder: string): void {
  const [descriptor, names] = [
    openSync(folder, O_PATH),
    readdirSync(folder).filter((name) => existsSync(join(folder, name))),
  ];
  mountMemory(folder, (statSync(folder).mode & 0o7777).toString(8));
  for (const name of names.toSorted()) {
    const [real, shown] = [`/proc/self/fd/${descriptor}/${name}`, join(folder, name)];
    const status = orElse(() => lstatSync(real), null);
    if (status === null) continue;
    if (status.isSymbolicLink()) symlinkSync(readlinkSync(real), shown);
    else {
      if (status.isDirectory()) mkdirSync(shown);
      else writeFileSync(shown, '');
      bind(real, shown);
    }
  }
  closeSync(descriptor);
}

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
import { basename, dirname, join, resolve } from 'node:path';
import { invariant, makeFolder, orElse } from '#foundation';
import { clientsSender } from '#nemesis';
import { syscall } from '#simulator/tracer';
import { F_SETFD, FD_CLOEXEC, O_PATH, PR_SET_THP_DISABLE, SYS } from '#simulator/tracer/constants';
import { resetLimits } from '../machine/limits.ts';
import { machineFiles } from '../machine/machine-files.ts';
import { nodePlaces, packagesFolder, places } from '../places.ts';
import type { SimulationRequest } from '../protocol.ts';
import { projectLevels } from '../user-folders.ts';
import { bind, bindDirectory, makeReadOnly, mountMemory } from './mounts.ts';
import { coverNodeFolders, hasPrivateNodes } from './private-nodes.ts';

/** Makes the supervisor's new namespaces look the same in every run. Nothing of this is seen outside. */
export function prepareSandbox(request: SimulationRequest): void {
  const { directory, folders, nodes, networks, processors, earlierFiles = {}, firstData = {} } = request;
  if (process.pid !== 1) throw new Error('the supervisor has to be the first process of its own namespaces');
  process.umask(0o022);
  showEarlierFiles(earlierFiles);
  const shown = [
    [directory, places.run],
    [folders.home, places.home],
    [folders.project, places.project],
    [packagesFolder(), places.packages],
    ...Object.entries(firstData).map(([node, folder]) => [folder, nodePlaces(node).firstData] as const),
  ] as const;
  // The next mounts may hide them.
  const opened = shown.flatMap(([real, at]) => (real === null ? [] : [[openSync(real, O_PATH), at] as const]));
  mountMemory('/run');
  mountMemory('/dev/shm');
  for (const folder of [places.home, nodePlaces(clientsSender).temporary]) makeFolder(folder);
  for (const [descriptor, at] of opened) {
    bindDirectory(`/proc/self/fd/${descriptor}`, at);
    closeSync(descriptor);
  }
  if (hasPrivateNodes(request)) coverNodeFolders(request);
  linkAboveProject(folders.project);
  for (const [path, text] of Object.entries(machineFiles(nodes, networks, processors))) {
    makeFolder(dirname(places.staged + path));
    writeFileSync(places.staged + path, text);
  }
  withholdDescriptors();
  resetLimits();
  syscall(SYS.prctl, PR_SET_THP_DISABLE, 1); // with huge pages, the memory of a node would depend on the machine
}

/** Lets a path such as `../bin/server` lead where it does outside. */
function linkAboveProject(project: string | null): void {
  const levels = projectLevels(project);
  for (const [index, [at, real]] of levels.entries()) {
    const [innerAt = '', inner = ''] = levels[index - 1] ?? [];
    for (const name of index === 0 ? [] : orElse(() => readdirSync(real), [])) {
      if (name !== basename(innerAt))
        symlinkSync(join(real, name) === inner ? innerAt : join(real, name), join(at, name));
    }
  }
}

/** The user's shell may leave descriptors open. A node could reach the real machine through them. */
function withholdDescriptors(): void {
  for (const descriptor of readdirSync('/proc/self/fd').map(Number))
    if (descriptor > 2) syscall(SYS.fcntl, descriptor, F_SETFD, FD_CLOEXEC);
}

/** Shows copies of earlier files at their paths, only in the supervisor's namespace. `copies`: as in `SimulationRequest.earlierFiles`. */
function showEarlierFiles(copies: Readonly<Record<string, string>>): void {
  const inMemory = new Set<string>();
  for (const path of Object.keys(copies).filter((file) => !existsSync(file))) {
    let folder = dirname(path);
    while (!existsSync(folder)) folder = dirname(folder);
    // A mount on the root would not cover it.
    invariant(path === resolve(path) && realpathSync(folder) !== '/', 'a missing file is made only in memory', {
      path,
    });
    if (!inMemory.has(folder)) moveToMemory(folder);
    makeFolder(dirname(path));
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
  const descriptor = openSync(folder, O_PATH);
  const names = readdirSync(folder).filter((name) => existsSync(join(folder, name)));
  mountMemory(folder, (statSync(folder).mode & 0o7777).toString(8));
  for (const name of names.toSorted()) {
    const real = `/proc/self/fd/${descriptor}/${name}`;
    const shown = join(folder, name);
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

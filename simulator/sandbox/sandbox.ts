import { closeSync, mkdirSync, openSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '#foundation';
import { clientsSender } from '#nemesis';
import { syscall } from '#simulator/tracer';
import { CALL } from '../linux.ts';
import { resetLimits } from '../machine/limits.ts';
import { machineFiles } from '../machine/machine-files.ts';
import { nodePlaces, packagesFolder, places } from '../places.ts';
import type { SimulationRequest } from '../protocol.ts';
import { projectLevels } from '../user-folders.ts';
import { showEarlierFiles } from './earlier-files.ts';
import { bindDirectory, mountMemory } from './mounts.ts';

const O_PATH = 0x200000;
const F_SETFD = 2;
const FD_CLOEXEC = 1;
const PR_SET_THP_DISABLE = 41;

/** Makes the supervisor's new namespaces look the same in every run. Nothing of this is seen outside. */
export function prepareSandbox({ directory, folders, nodes, networks, earlierFiles = {} }: SimulationRequest): void {
  if (process.pid !== 1) throw new Error('the supervisor has to be the first process of its own namespaces');
  process.umask(0o022);
  showEarlierFiles(earlierFiles);
  const shown = [
    [directory, places.run],
    [folders.home, places.home],
    [folders.project, places.project],
    [packagesFolder(), places.packages],
  ] as const;
  // The next mounts may hide them.
  const opened = shown.flatMap(([real, at]) => (real === null ? [] : [[openSync(real, O_PATH), at] as const]));
  mountMemory('/run');
  mountMemory('/dev/shm');
  for (const folder of [places.home, nodePlaces(clientsSender).temporary]) mkdirSync(folder, { recursive: true });
  for (const [descriptor, at] of opened) {
    bindDirectory(`/proc/self/fd/${descriptor}`, at);
    closeSync(descriptor);
  }
  linkAboveProject(folders.project);
  for (const [path, text] of Object.entries(machineFiles(nodes, networks))) {
    mkdirSync(dirname(places.staged + path), { recursive: true });
    writeFileSync(places.staged + path, text);
  }
  withholdDescriptors();
  resetLimits();
  syscall(CALL.prctl, PR_SET_THP_DISABLE, 1); // with huge pages, the memory of a node would depend on the machine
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
    if (descriptor > 2) syscall(CALL.fcntl, descriptor, F_SETFD, FD_CLOEXEC);
}

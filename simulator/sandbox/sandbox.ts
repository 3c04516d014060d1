import { closeSync, mkdirSync, openSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { syscall } from '#simulator/tracer';
import { CALL } from '../linux.ts';
import { resetLimits } from '../machine/limits.ts';
import { machineFiles } from '../machine/machine-files.ts';
import { packagesFolder, places } from '../places.ts';
import type { SimulationRequest } from '../protocol.ts';
import { bindDirectory, mountMemory } from './mounts.ts';

const F_SETFD = 2;
const FD_CLOEXEC = 1;

/** Makes the supervisor's new namespaces look the same in every run. Nothing of this is seen outside. */
export function prepareSandbox({ directory, home, nodes, networks }: SimulationRequest): void {
  if (process.pid !== 1) throw new Error('the supervisor has to be the first process of its own namespaces');
  const run = openSync(directory, 'r'); // the next mounts may hide it
  mountMemory('/run');
  mountMemory('/dev/shm');
  bindDirectory(`/proc/self/fd/${run}`, places.run);
  closeSync(run);
  symlinkSync(home, places.home);
  const packages = packagesFolder();
  if (packages !== null) bindDirectory(packages, places.packages);
  for (const [path, text] of Object.entries(machineFiles(nodes, networks))) {
    mkdirSync(dirname(places.staged + path), { recursive: true });
    writeFileSync(places.staged + path, text);
  }
  withholdDescriptors();
  process.umask(0o022);
  resetLimits();
}

/** The user's shell may leave descriptors open. A node could reach the real machine through them. */
function withholdDescriptors(): void {
  for (const descriptor of readdirSync('/proc/self/fd').map(Number))
    if (descriptor > 2) syscall(CALL.fcntl, descriptor, F_SETFD, FD_CLOEXEC);
}

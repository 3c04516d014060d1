import { closeSync, mkdirSync, openSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { CALL, FAMILY, FLAG } from '../linux.ts';
import { machineFiles } from '../machine/machine-files.ts';
import { interfaceAddress } from '../network/addresses.ts';
import { packagesFolder, places } from '../places.ts';
import type { SimulationRequest } from '../protocol.ts';
import { bindDirectory, mountMemory } from './mounts.ts';

const RLIMIT = { STACK: 3, CORE: 4 } as const;
const INTERFACE = { SET_FLAGS: 0x8914, SET_ADDRESS: 0x8916, UP: 1 } as const;
const SOCK_DGRAM = 2;
const F_SETFD = 2;
const FD_CLOEXEC = 1;

/** Makes the supervisor's new namespaces look the same in every run. Nothing of this is seen outside. */
export function prepareSandbox({ directory, home, nodes }: SimulationRequest): void {
  if (process.pid !== 1) throw new Error('the supervisor has to be the first process of its own namespaces');
  const run = openSync(directory, 'r'); // the next mounts may hide it
  mountMemory('/run');
  mountMemory('/dev/shm');
  bindDirectory(`/proc/self/fd/${run}`, places.run);
  closeSync(run);
  symlinkSync(home, places.home);
  const packages = packagesFolder();
  if (packages !== null) bindDirectory(packages, places.packages);
  for (const [path, text] of Object.entries(machineFiles(nodes))) {
    mkdirSync(dirname(places.staged + path), { recursive: true });
    writeFileSync(places.staged + path, text);
  }
  withholdDescriptors();
  process.umask(0o022);
  setSoftLimit(RLIMIT.STACK, 8 * 2 ** 20); // it decides where libraries are mapped
  setSoftLimit(RLIMIT.CORE, 0);
  showInterfaces(interfaceAddress);
}

/** The user's shell may leave descriptors open. A node could reach the real machine through them. */
function withholdDescriptors(): void {
  for (const descriptor of readdirSync('/proc/self/fd').map(Number))
    if (descriptor > 2) syscall(CALL.fcntl, descriptor, F_SETFD, FD_CLOEXEC);
}

function setSoftLimit(resource: number, value: number): void {
  const limits = new NativeBuffer(16);
  syscall(CALL.prlimit64, 0, resource, 0, limits.address);
  limits.setWord(0, value);
  syscall(CALL.prlimit64, 0, resource, limits.address, 0);
}

/** No packet uses them. But programs list the interfaces, and the C library resolves names only if one has an address. */
function showInterfaces(address: number): void {
  const socket = check(syscall(CALL.socket, FAMILY.INET, SOCK_DGRAM | FLAG.CLOEXEC), 'socket');
  const request = new NativeBuffer(40);
  request.bytes.write('lo');
  request.view.setUint16(16, INTERFACE.UP, true);
  check(syscall(CALL.ioctl, socket, INTERFACE.SET_FLAGS, request.address), 'starting the loopback interface');
  request.bytes.write('lo:1');
  request.view.setUint16(16, FAMILY.INET, true);
  request.view.setUint32(20, address);
  check(syscall(CALL.ioctl, socket, INTERFACE.SET_ADDRESS, request.address), 'adding an address');
  syscall(CALL.close, socket);
}

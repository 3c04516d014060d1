import { constants, readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { check, Injector, processor, resumeUntilReturn, waitFor } from '#simulator/tracer';
import { REGISTER } from '#simulator/tracer/architecture';
import {
  AT_BASE,
  AT_CLKTCK,
  AT_EGID,
  AT_ENTRY,
  AT_EUID,
  AT_EXECFD,
  AT_EXECFN,
  AT_FDCWD,
  AT_FLAGS,
  AT_GID,
  AT_HWCAP,
  AT_HWCAP2,
  AT_MINSIGSTKSZ,
  AT_PAGESZ,
  AT_PHDR,
  AT_PHENT,
  AT_PHNUM,
  AT_PLATFORM,
  AT_RANDOM,
  AT_SECURE,
  AT_SYSINFO_EHDR,
  AT_UID,
  MAP_SHARED,
  PROT_READ,
  PROT_WRITE,
  SYS,
} from '#simulator/tracer/constants';
import { patchCode } from '#simulator/tracer/vdso';
import { page, virtualVdso } from '../clock/clock-code.ts';
import { Breakpoints } from '../code/breakpoints.ts';
import { auxiliaryVector } from '../machine/elf.ts';
import { filesMax, limitFiles } from '../machine/file-limit.ts';
import { seedProgram } from '../machine/random-device.ts';
import { lostSdkVariable } from '../machine/sdk-output.ts';
import { noteOutsideSignal } from './outside-signals.ts';
import type { Thread } from './thread.ts';

/** The clock page lies at such an address, and its mapping fills the gap up to the vDSO. So the size of that does not move the libraries. */
const roundAddress = 2 ** 20;
const vdsoDataBytesMax = 2 ** 16;

/** At an exec event: gives the new program the virtual clocks and processor, and random bytes from the seed. */
export function prepareProgram(thread: Thread): void {
  const { tid, process, host } = thread;
  resumeUntilReturn(tid);
  waitFor(tid);
  const program = readlinkSync(`/proc/${tid}/exe`);
  // The node chose the name, and it ends up in a terminal.
  process.name = basename(program).replaceAll(/\p{Cc}/gu, '?');
  process.commandLine = readFileSync(`/proc/${tid}/cmdline`, 'latin1');
  process.beganNs = host.world.agenda.nowNs;
  // The stack of a 64-bit program lies near the end of its address space.
  if (thread.registers.load().word(REGISTER.stack) < 2 ** 32) throw thread.refusal('is a 32-bit program');
  if (host.isNode) {
    const [folder, words] = [readlinkSync(`/proc/${tid}/cwd`), process.commandLine.split('\0').slice(1, -1)];
    host.launches.noteStart(process, { program, folder, words });
  }
  if (!process.isController) host.noteInput(program, process);

  const injector = new Injector(tid);
  const limit = limitFiles(tid, filesMax); // its own may leave no room for the clock
  const file = check(
    injector.call(SYS.openat, AT_FDCWD, injector.place(Buffer.from(`${host.clock.path}\0`)), constants.O_RDWR),
    'open',
  );
  const { vdso } = injector;
  const round = Math.floor((vdso.address - vdsoDataBytesMax) / roundAddress) * roundAddress;
  const size = Math.max(page.size, vdso.dataAddress - round);
  const clockPage = check(injector.call(SYS.mmap, 0, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0), 'mmap');
  injector.call(SYS.close, file);
  limitFiles(tid, limit);
  processor.prepareProgram((...values) => injector.call(...values));
  injector.restore();
  for (const signal of injector.outsideSignals) noteOutsideSignal(thread, signal);
  patchCode(tid, vdso.address, virtualVdso(vdso, clockPage));
  const entry = fixFirstStack(thread);
  seedProgram(thread, program, entry);
  host.streams.forgetAll();
  process.space = { clockPage, futexes: new Map(), breakpoints: new Breakpoints(entry) };
  process.trapAction = null;
  for (const tell of host.onExec) tell(process);
  process.wakeParent();
}

/** The entries that describe the program and its memory. Those of newer kernels are left out. */
const kept: readonly number[] = [
  AT_EXECFD,
  AT_PHDR,
  AT_PHENT,
  AT_PHNUM,
  AT_PAGESZ,
  AT_BASE,
  AT_FLAGS,
  AT_ENTRY,
  AT_PLATFORM,
  AT_CLKTCK,
  AT_SECURE,
  AT_RANDOM,
  AT_EXECFN,
  AT_SYSINFO_EHDR,
];
const alignment = 32_768;

/**
 * The kernel puts the arguments, the variables and the auxiliary vector on the stack. This replaces what the vector says about the machine, and
 * moves the stack to a round address. So the addresses of local variables depend neither on the kernel nor on the length of paths. Returns the
 * entry point of the program.
 */
function fixFirstStack(thread: Thread): number {
  const { registers, memory, host, process } = thread;
  const start = registers.load().word(REGISTER.stack);
  // The text of the first argument lies behind all lists.
  const stack = memory.read(start, Math.max(memory.readWord(start + 8) - start, 1024));
  const word = (at: number): number => Number(stack.readBigUInt64LE(at));
  const variablesAt = 8 * (word(0) + 2);
  let vectorAt = variablesAt;
  while (word(vectorAt) !== 0) vectorAt += 8;
  vectorAt += 8;
  const given = auxiliaryVector(stack.subarray(vectorAt));
  const { user, group } = process.user;
  const vector = [
    ...[...given].filter(([kind]) => kept.includes(kind)),
    [AT_UID, user[0], AT_EUID, user[1], AT_GID, group[0], AT_EGID, group[1]],
    [AT_HWCAP, processor.features()],
    [AT_HWCAP2, 0],
    [AT_MINSIGSTKSZ, processor.signalStackBytes],
    [0, 0],
  ].flat();
  const lost = lostSdkVariable(thread);
  const text = Buffer.from(lost === null ? '' : `${lost}\0`);
  const added = lost === null ? 0 : 8;
  const moved = Math.floor((start - 64 - added - text.length) / alignment) * alignment; // an old kernel has given fewer entries
  memory.write(moved, stack.subarray(0, variablesAt));
  memory.write(moved + variablesAt + added, stack.subarray(variablesAt, vectorAt));
  memory.writeWords(moved + added + vectorAt, ...vector);
  if (lost !== null) {
    const textAt = moved + added + vectorAt + 8 * vector.length;
    memory.write(textAt, text);
    memory.writeWords(moved + variablesAt, textAt);
  }
  memory.write(given.get(AT_RANDOM) ?? 0, host.randomBytes(16));
  registers.setWord(REGISTER.stack, moved);
  registers.store();
  return given.get(AT_ENTRY) ?? 0;
}

import { constants, readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { check, Injector, resumeUntilReturn, waitFor } from '#simulator/tracer';
import { patchCode, readVdso } from '#simulator/tracer/vdso';
import { page, virtualVdso } from '../clock/clock-code.ts';
import { MAP_SHARED, READ_AND_WRITE } from '../clock/host-clock.ts';
import { CALL } from '../linux.ts';
import { filesMax, limitFiles } from '../machine/file-limit.ts';
import { trapCpuid } from '../machine/processor.ts';
import { seedProgram } from '../machine/random-device.ts';
import { fixFirstStack } from './first-stack.ts';
import type { Thread } from './thread.ts';

/** The clock page lies at such an address, and its mapping fills the gap up to the vDSO. So the size of that does not move the libraries. */
const roundAddress = 2 ** 20;
const vdsoDataBytesMax = 2 ** 16;
const codeSegment = { offset: 136, of64Bits: 0x33 } as const;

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
  if (thread.registers.load().word(codeSegment.offset) !== codeSegment.of64Bits)
    throw thread.refusal('is a 32-bit program');
  if (!process.isController) host.noteInput(program);

  const injector = new Injector(tid);
  const limit = limitFiles(tid, filesMax); // its own may leave no room for the clock
  const file = check(
    injector.call(CALL.open, injector.place(Buffer.from(`${host.clock.path}\0`)), constants.O_RDWR),
    'open',
  );
  const vdso = readVdso(tid);
  const round = Math.floor((vdso.address - vdsoDataBytesMax) / roundAddress) * roundAddress;
  const size = Math.max(page.size, vdso.dataAddress - round);
  const clockPage = check(injector.call(CALL.mmap, 0, size, READ_AND_WRITE, MAP_SHARED, file, 0), 'mmap');
  injector.call(CALL.close, file);
  limitFiles(tid, limit);
  trapCpuid(injector);
  injector.restore();
  patchCode(tid, vdso.address, virtualVdso(vdso, clockPage));
  seedProgram(tid, `${host.root.origin}:${program}`, fixFirstStack(thread));
  host.streams.forgetAll();
  process.space = { clockPage, futexes: new Map() };
  process.wakeParent();
}

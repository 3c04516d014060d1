import { constants, readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { check, Injector, resumeUntilReturn, waitFor } from '#simulator/tracer';
import { patchCode, readVdso } from '#simulator/tracer/vdso';
import { page, virtualVdso } from '../clock/clock-code.ts';
import { MAP_SHARED, READ_AND_WRITE } from '../clock/host-clock.ts';
import { CALL } from '../linux.ts';
import { seedProgram } from '../machine/random-device.ts';
import type { Thread } from './thread.ts';

const [AT_ENTRY, AT_RANDOM] = [9n, 25n];
const codeSegment = { offset: 136, of64Bits: 0x33 } as const;

/** At an exec event: gives the new program the virtual clocks, and random bytes from the seed. */
export function prepareProgram(thread: Thread): void {
  const { tid, process, host } = thread;
  resumeUntilReturn(tid);
  waitFor(tid);
  const program = readlinkSync(`/proc/${tid}/exe`);
  // The node chose the name, and it ends up in a terminal.
  process.name = basename(program).replaceAll(/\p{Cc}/gu, '?');
  if (thread.registers.load().word(codeSegment.offset) !== codeSegment.of64Bits)
    throw thread.refusal('is a 32-bit program');
  if (!process.isController) host.noteInput(program);

  const injector = new Injector(tid);
  const file = check(
    injector.call(CALL.open, injector.place(Buffer.from(`${host.clock.path}\0`)), constants.O_RDWR),
    'open',
  );
  const clockPage = check(injector.call(CALL.mmap, 0, page.size, READ_AND_WRITE, MAP_SHARED, file, 0), 'mmap');
  injector.call(CALL.close, file);
  injector.restore();
  const vdso = readVdso(tid);
  patchCode(tid, vdso.address, virtualVdso(vdso, clockPage));

  const vector = readFileSync(`/proc/${tid}/auxv`);
  for (let at = 0; at < vector.length; at += 16) {
    const [kind, value] = [vector.readBigUInt64LE(at), Number(vector.readBigUInt64LE(at + 8))];
    if (kind === AT_RANDOM) thread.memory.write(value, host.randomBytes(16));
    if (kind === AT_ENTRY) seedProgram(tid, `${host.root.origin}:${program}`, value);
  }
  host.streams.forgetAll();
  process.space = { clockPage, futexes: new Map() };
  process.wakeParent();
}

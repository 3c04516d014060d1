/** What the kernel tells a new program on its stack: the arguments, the variables and the auxiliary vector. */
import { REGISTER } from '#simulator/tracer';
import { basicFeatures } from '../machine/processor.ts';
import { lostSdkVariable } from '../machine/sdk-output.ts';
import type { Thread } from './thread.ts';

const AT = { ENTRY: 9, UID: 11, EUID: 12, GID: 13, EGID: 14, HWCAP: 16, RANDOM: 25, HWCAP2: 26, MINSIGSTKSZ: 51 };
/** The entries that describe the program and its memory. Those of newer kernels are left out. */
const kept: readonly number[] = [2, 3, 4, 5, 6, 7, 8, AT.ENTRY, 15, 17, 23, AT.RANDOM, 31, 33];
/** Enough for the registers of AVX-512, which the kernel saves if the real processor has them. */
const signalStackBytes = 3632;
const alignment = 32_768;

/**
 * Replaces what the vector tells about the machine, and moves the stack to a round address. So the addresses of local variables depend
 * neither on the kernel nor on the length of paths. Returns the entry point of the program.
 */
export function fixFirstStack(thread: Thread): number {
  const { registers, memory, host, process } = thread;
  const start = registers.load().word(REGISTER.rsp);
  // The text of the first argument lies behind all lists.
  const stack = memory.read(start, Math.max(memory.readWord(start + 8) - start, 1024));
  const word = (at: number): number => Number(stack.readBigUInt64LE(at));
  const variablesAt = 8 * (word(0) + 2);
  let vectorAt = variablesAt;
  while (word(vectorAt) !== 0) vectorAt += 8;
  vectorAt += 8;
  const given = new Map<number, number>();
  for (let at = vectorAt; word(at) !== 0; at += 16) given.set(word(at), word(at + 8));
  const { user, group } = process.user;
  const vector = [
    ...[...given].filter(([kind]) => kept.includes(kind)),
    [AT.UID, user[0], AT.EUID, user[1], AT.GID, group[0], AT.EGID, group[1]],
    [AT.HWCAP, basicFeatures],
    [AT.HWCAP2, 0],
    [AT.MINSIGSTKSZ, signalStackBytes],
    [0, 0],
  ].flat();
  const lost = lostSdkVariable(thread);
  const [text, added] = lost === null ? [Buffer.alloc(0), 0] : [Buffer.from(`${lost}\0`), 8];
  const moved = Math.floor((start - 64 - added - text.length) / alignment) * alignment; // an old kernel has given fewer entries
  memory.write(moved, stack.subarray(0, variablesAt));
  memory.write(moved + variablesAt + added, stack.subarray(variablesAt, vectorAt));
  memory.writeWords(moved + added + vectorAt, ...vector);
  if (lost !== null) {
    const textAt = moved + added + vectorAt + 8 * vector.length;
    memory.write(textAt, text);
    memory.writeWords(moved + variablesAt, textAt);
  }
  memory.write(given.get(AT.RANDOM) ?? 0, host.randomBytes(16));
  registers.setWord(REGISTER.rsp, moved);
  registers.store();
  return given.get(AT.ENTRY) ?? 0;
}

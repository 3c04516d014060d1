import type { MemoryUse, RegisterWords } from '../types.ts';
import { REGISTER } from './constants.ts';

/** The offsets of the registers in `struct user_regs_struct`, by their numbers in an instruction. */
const numbered: readonly number[] = (
  [
    'rax',
    'rcx',
    'rdx',
    'rbx',
    'rsp',
    'rbp',
    'rsi',
    'rdi',
    'r8',
    'r9',
    'r10',
    'r11',
    'r12',
    'r13',
    'r14',
    'r15',
  ] as const
).map((name) => REGISTER[name]);
const RDI = 7;
/** By prefix, the offsets of the bases of fs and gs. */
const segments: Readonly<Record<number, number>> = { 0x64: REGISTER.fs_base, 0x65: REGISTER.gs_base };
const prefixes: readonly number[] = [0x26, 0x2e, 0x36, 0x3e, 0x64, 0x65, 0x66, 0x67, 0xf0, 0xf2, 0xf3];
/** The lengths of VEX and EVEX prefixes. */
const vectorPrefixes: Readonly<Record<number, number>> = { 0xc5: 2, 0xc4: 3, 0x62: 4 };
const EVEX = 0x62;
const SHORT_VEX = 0xc5;
const SHORT_ADDRESS = 0x67;
const ESCAPE = 0x0f;
const stringWrites: readonly number[] = [0xa4, 0xa5, 0xaa, 0xab];
/** pushf and popf would show the stepping. Then come stores to a 64-bit address, and interrupts. */
const unsteppable: readonly number[] = [0x9c, 0x9d, 0xa2, 0xa3, 0xcc, 0xcd];
const withOperand: readonly number[] = [0x63, 0x69, 0x6b, 0xc0, 0xc1, 0xc6, 0xc7, 0xf6, 0xf7, 0xfe, 0xff];
/** The forms of add, sub, inc and dec. `kinds`: the opcode also stands for other operations. `valueBytes`: of its immediate value. */
const counters: Readonly<Record<number, Readonly<{ kinds?: readonly number[]; valueBytes?: number }>>> = {
  1: {},
  0x29: {},
  0x81: { kinds: [0, 5], valueBytes: 4 },
  0x83: { kinds: [0, 5], valueBytes: 1 },
  0xff: { kinds: [0, 1] },
};
const WIDE = 8;
const SYSCALL = 0x05;
/** A vector, and an immediate value between a relative address and the end of its instruction. */
const operandBytesMax = 64 + 4;

export function memoryUse(code: Buffer, registers: RegisterWords): MemoryUse | null {
  const value = (number: number): number => registers.word(numbered[number] ?? 0);
  let at = 0;
  while (at < 14 && prefixes.includes(code.readUInt8(at))) at += 1;
  const own = [...code.subarray(0, at)];
  let extension = code.readUInt8(at) >> 4 === 4 ? code.readUInt8(at++) : 0;
  const opcode = code.readUInt8(at);
  const next = code.readUInt8(at + 1);
  if (unsteppable.includes(opcode) || (opcode === ESCAPE && next === SYSCALL)) return null;
  const vector = vectorPrefixes[opcode];
  if (vector !== undefined && opcode !== SHORT_VEX) extension = ~next >> 5;
  at += 1 + (vector ?? (opcode === ESCAPE ? (next === 0x38 || next === 0x3a ? 2 : 1) : 0));
  const stack = registers.word(REGISTER.rsp);
  const places = [stack - 8, stack - 1, ...(stringWrites.includes(opcode) ? [value(RDI), value(RDI) + 7] : [])];
  const operand = code.readUInt8(at++);
  const mode = operand >> 6;
  const hasIndex = (operand & 7) === 4;
  if (mode === 3 || (vector === undefined && !usesOperand(opcode, next)))
    return { places, operands: [], counts: false };
  const last = hasIndex ? code.readUInt8(at++) : operand;
  const index = ((last >> 3) & 7) + (extension & 2) * 4;
  const hasBase = mode !== 0 || (last & 7) !== 5;
  let address = mode === 1 ? code.readInt8(at) : mode === 2 || !hasBase ? code.readInt32LE(at) : 0;
  if (hasIndex && index !== 4) address += value(index) * 2 ** (last >> 6);
  if (hasBase) address += value((last & 7) + (extension & 1) * 8);
  const isRelative = !hasBase && !hasIndex;
  const counter = vector === undefined && (extension & WIDE) !== 0 ? counters[opcode] : undefined;
  const counts = counter?.kinds?.includes((operand >> 3) & 7) ?? counter !== undefined;
  if (isRelative) address += registers.word(REGISTER.rip) + at + 4 + (counts ? (counter?.valueBytes ?? 0) : 0);
  if (own.includes(SHORT_ADDRESS)) address >>>= 0;
  for (const prefix of own) if (prefix in segments) address += registers.word(segments[prefix] ?? 0);
  // EVEX multiplies a short displacement by up to 64.
  const reach = opcode === EVEX && mode === 1 ? [-8192, -4096, 4096, 8192] : [];
  places.push(...[0, operandBytesMax, ...reach].map((offset) => address + offset));
  return { places, operands: isRelative && !counts ? [address, address + 4] : [address], counts };
}

/** Whether the byte after the opcode names memory that is used. `lea`, jumps and `nop` use none. */
function usesOperand(opcode: number, next: number): boolean {
  if (opcode === ESCAPE) return next >> 4 !== 8 && next !== 0x1f;
  if (opcode < 0x40) return (opcode & 7) < 4;
  return opcode >> 4 === 8 ? opcode !== 0x8d : opcode >> 4 === 0xd || withOperand.includes(opcode);
}

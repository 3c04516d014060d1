import type { MemoryUse, RegisterWords } from '../types.ts';
import { x } from './registers.ts';

/** Classes of instructions, as a mask and the bits under it. The Arm Architecture Reference Manual has them in its index by encoding. */
const classes = {
  exception: [0xff00_0000, 0xd400_0000],
  zeroBlock: [0xffff_ffe0, 0xd50b_7420],
  scalableAccess: [0x9e00_0000, 0x8400_0000],
  loadOrStore: [0x0a00_0000, 0x0800_0000],
  literal: [0x3b00_0000, 0x1800_0000],
  copyOrSet: [0x3b20_0c00, 0x1900_0400],
  exclusive: [0x3fa0_0000, 0x0800_0000],
  exclusivePair: [0xbfa0_0000, 0x8820_0000],
  pair: [0x3a00_0000, 0x2800_0000],
  unsignedOffset: [0x3b00_0000, 0x3900_0000],
  registerOffset: [0x3b20_0c00, 0x3820_0800],
  signedOffset: [0x1b20_0000, 0x1800_0000],
  orderedSignedOffset: [0x3b20_0c00, 0x1900_0000],
  /** `stadd` of 64 bits, which is `ldadd` without a result. */
  counter: [0xff20_fc1f, 0xf820_001f],
} as const;

/**
 * These cannot be stepped, or write where we cannot tell. Each step clears the reservation of an exclusive load, so its store would fail for
 * ever, and look like a closed loop.
 */
const unsteppable = ['exception', 'scalableAccess', 'copyOrSet', 'exclusive', 'exclusivePair'] as const;
/** Four vectors. */
const operandBytesMax = 64;

export function memoryUse(code: Buffer, registers: RegisterWords): MemoryUse | null {
  const instruction = code.readUInt32LE();
  const is = (name: keyof typeof classes): boolean => (instruction & classes[name][0]) >>> 0 === classes[name][1];
  const bits = (from: number, count: number): number => (instruction >>> from) & (2 ** count - 1);
  const signedBits = (from: number, count: number): number => (instruction << (32 - from - count)) >> (32 - count);
  if (unsteppable.some(is)) return null;
  if (is('zeroBlock')) return { places: [registers.word(x(bits(0, 5)))], operands: [], counts: false };
  if (!is('loadOrStore') || is('literal')) return { places: [], operands: [], counts: false };

  const isVector = bits(26, 1) === 1;
  const size = isVector && bits(23, 1) === 1 ? 16 : 2 ** bits(30, 2);
  let offset = 0;
  // An access that changes its base afterwards uses the base as it is.
  if (is('pair')) offset = bits(23, 2) === 1 ? 0 : signedBits(15, 7) * (4 << (isVector ? bits(30, 2) : bits(31, 1)));
  else if (is('unsignedOffset')) offset = bits(10, 12) * size;
  else if (is('registerOffset')) offset = index(registers, bits(16, 5), bits(13, 3)) * size ** bits(12, 1);
  else if (is('signedOffset') || is('orderedSignedOffset')) offset = bits(10, 2) === 1 ? 0 : signedBits(12, 9);
  const address = registers.word(x(bits(5, 5))) + offset;
  const operands = is('pair') || isVector ? [address, address + 8] : [address];
  return { places: [address, address + operandBytesMax], operands, counts: is('counter') };
}

/** The value of a register that is added to a base. `extension` says whether it has 32 bits, and whether those have a sign. */
function index(registers: RegisterWords, number: number, extension: number): number {
  if (number === 31) return 0;
  if (extension % 2 === 1) return registers.word(x(number));
  return extension >= 4 ? registers.bytes.readInt32LE(x(number)) : registers.bytes.readUInt32LE(x(number));
}

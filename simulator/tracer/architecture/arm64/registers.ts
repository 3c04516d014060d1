import type { RegisterOffsets } from '../types.ts';
import { REGISTER } from './constants.ts';

/** The offset of a register by its number. As the base of an address, 31 stands for the stack pointer, which follows x30. */
export function x(number: number): number {
  return 8 * number;
}

/**
 * Two words of our own follow the kernel's structure. The kernel keeps the number of the current call apart from the other registers. And x0
 * is both the first argument and the result, so the argument gets a copy that an answer does not destroy.
 */
export const own = { call: 272, firstArgument: 280 } as const;

export const registers: RegisterOffsets = {
  programCounter: REGISTER.pc,
  stack: REGISTER.sp,
  frame: x(29),
  link: x(30),
  goroutine: x(28),
  result: x(0),
  call: own.call,
  nextCall: x(8),
  arguments: [own.firstArgument, ...[1, 2, 3, 4, 5].map(x)],
  functionArguments: [0, 1, 2, 3, 4, 5].map(x),
  generalEnd: REGISTER.sp,
  flags: REGISTER.pstate,
  // All but the four flags of conditions. The others show single steps, and how the thread has come to the instruction.
  unsteadyFlags: 0x0fff_ffff,
  sizeof: own.firstArgument + 8,
};

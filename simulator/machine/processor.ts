/**
 * The processor that programs see: one core of a Haswell (x86-64-v3, with AES), without `rdrand` and `rdseed`. Libraries choose their code
 * by the answers of `cpuid`, so that instruction is trapped.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { callNumber, check, type Injector, NativeBuffer, REGISTER, type Registers, syscall } from '#simulator/tracer';
import { CALL, SIGNAL } from '../linux.ts';

type Answer = readonly [eax: number, ebx: number, ecx: number, edx: number];

const brand = Buffer.from('Simulated processor @ 1.00GHz'.padEnd(48, '\0'));
const brandPart = (part: number): Answer => {
  const word = (index: number): number => brand.readUInt32LE(16 * part + 4 * index);
  return [word(0), word(1), word(2), word(3)];
};
/** `xsave` also writes the registers of AVX-512 if the real processor has them, so its area is large enough for those. */
const savedStateBytes = 2696;

/** By leaf, in hexadecimal; or by leaf and subleaf. All others are zeros. */
const answers: Readonly<Record<string, Answer>> = {
  '0': [0xd, 0x756e6547, 0x6c65746e, 0x49656e69], // GenuineIntel
  '1': [0x306c3, 0x10800, 0x3ed83203, 0x078bfbff],
  // Caches of 32 KiB, 2 MiB and 8 MiB. The C library needs fewer questions for the short form in leaf 2.
  '2': [0x7d302c01, 0xe4, 0, 0],
  '4.0': [0x121, 0x01c0003f, 0x3f, 0],
  '4.1': [0x122, 0x01c0003f, 0x3f, 0],
  '4.2': [0x143, 0x01c0003f, 0xfff, 0],
  '4.3': [0x163, 0x03c0003f, 0x1fff, 0],
  '7.0': [0, 0x328, 0, 0], // BMI1, AVX2, BMI2, ERMS
  'd.0': [7, savedStateBytes, savedStateBytes, 0],
  'd.2': [256, 576, 0, 0],
  '80000000': [0x80000008, 0, 0, 0],
  '80000001': [0, 0, 0x21, 0x28100800],
  '80000002': brandPart(0),
  '80000003': brandPart(1),
  '80000004': brandPart(2),
  '80000006': [0, 0, 0x08006040, 0],
  '80000008': [0x3027, 0, 0, 0],
};
/** The features for `AT_HWCAP`. */
export const basicFeatures: number = answers['1']?.[3] ?? 0;

const needed = 'cpuid_fault avx2 bmi1 bmi2 fma f16c movbe abm aes pclmulqdq'.split(' ');
const description = readFileSync('/proc/cpuinfo', 'latin1');
const field = (name: string): string => new RegExp(`^${name}\\s*: (.*)`, 'm').exec(description)?.[1] ?? '';
const isSimulated = needed.every((flag) => field('flags').split(' ').includes(flag));

/** Programs see the real processor if it cannot trap `cpuid`, or lacks a feature of the simulated one. */
export const seenProcessor: string = isSimulated
  ? 'simulated'
  : `${field('model name')} (features ${hash('sha256', field('flags')).slice(0, 8)})`;

const [archPrctl, ARCH_SET_CPUID] = [callNumber('arch_prctl'), 0x1012];
const rbx = 40;

/** Each exec ends the trapping, so call it for each new program. */
export function trapCpuid(injector: Injector): void {
  if (isSimulated) check(injector.call(archPrctl, ARCH_SET_CPUID, 0), 'trapping cpuid');
}

/** Puts the result of `cpuid` in the registers. */
export function answerCpuid(registers: Registers): void {
  const [leaf, subleaf] = [REGISTER.rax, REGISTER.rcx].map((at) => registers.view.getUint32(at, true).toString(16));
  const answer = answers[`${leaf}`] ?? answers[`${leaf}.${subleaf}`];
  for (const [index, at] of [REGISTER.rax, rbx, REGISTER.rcx, REGISTER.rdx].entries())
    registers.setWord(at, answer?.[index] ?? 0);
}

/**
 * A handler of SIGSEGV that allows `cpuid`, which is then tried again; any other fault ends the process. Then the code to which it returns.
 * arch_prctl(ARCH_GET_CPUID); test eax,eax; jz +2; ud2; arch_prctl(ARCH_SET_CPUID, 1); ret; rt_sigreturn
 */
const ownHandler = ['b89e000000bf111000000f0585c074020f0bb89e000000bf12100000be010000000f05c3', 'b80f0000000f05'];
const [SA_RESTORER, SA_ONSTACK] = [0x4000000, 0x8000000];
let hasOwnHandler: boolean | undefined;

/**
 * The kernel writes a register of the processor at each switch between a thread that traps `cpuid` and one that does not. In a virtual
 * machine that makes a stop half as slow again. So the supervisor traps it too, until one of its own libraries asks. Call it now and then.
 */
export function trapOwnCpuid(): void {
  hasOwnHandler ??= isSimulated && installOwnHandler();
  if (hasOwnHandler) syscall(archPrctl, ARCH_SET_CPUID, 0);
}

function installOwnHandler(): boolean {
  const [anyAccess, privateAndAnonymous] = [7, 0x22];
  const address = syscall(CALL.mmap, 0, 4096, anyAccess, privateAndAnonymous, -1, 0);
  if (address < 0) return false;
  new NativeBuffer(4096, address).bytes.write(ownHandler.join(''), 'hex');
  const action = new NativeBuffer(32);
  const words = [address, SA_RESTORER | SA_ONSTACK, address + (ownHandler[0] ?? '').length / 2];
  for (const [index, word] of words.entries()) action.setWord(8 * index, word);
  return syscall(callNumber('rt_sigaction'), SIGNAL.SIGSEGV, action.address, 0, 8) === 0;
}

/**
 * The processor that programs see: one core of a Haswell (x86-64-v3, with AES), without `rdrand` and `rdseed`. Libraries choose their code
 * by the answers of `cpuid`, so that instruction is trapped.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { callNumber, check, type Injector, NativeBuffer, type Registers, syscall } from '#simulator/tracer';
import {
  ARCH_SET_CPUID,
  MAP_ANONYMOUS,
  MAP_PRIVATE,
  PROT_EXEC,
  PROT_READ,
  PROT_WRITE,
  SA_ONSTACK,
  SA_RESTORER,
  SYS,
} from '#simulator/tracer/constants';
import { REGISTER, sigaction } from '#simulator/tracer/structures';
import { machineCode } from '#simulator/tracer/vdso';
import { SIGNAL } from '../linux.ts';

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

const archPrctl = callNumber('arch_prctl');

/** Each exec ends the trapping, so call it for each new program. */
export function trapCpuid(injector: Injector): void {
  if (isSimulated) check(injector.call(archPrctl, ARCH_SET_CPUID, 0), 'trapping cpuid');
}

/** Puts the result of `cpuid` in the registers. */
export function answerCpuid(registers: Registers): void {
  const [leaf, subleaf] = [REGISTER.rax, REGISTER.rcx].map((at) => registers.view.getUint32(at, true).toString(16));
  const answer = answers[`${leaf}`] ?? answers[`${leaf}.${subleaf}`];
  for (const [index, at] of [REGISTER.rax, REGISTER.rbx, REGISTER.rcx, REGISTER.rdx].entries())
    registers.setWord(at, answer?.[index] ?? 0);
}

export const listings: Readonly<Record<'handler' | 'restorer', string>> = {
  handler: `
    ; A handler of SIGSEGV. If arch_prctl(ARCH_GET_CPUID) says that cpuid was not trapped, the fault ends the process.
    00  b89e000000  ; mov eax,0x9e
    05  bf11100000  ; mov edi,0x1011
    0a  0f05        ; syscall
    0c  85c0        ; test eax,eax
    0e  7402        ; je 12
    10  0f0b        ; ud2
    ; arch_prctl(ARCH_SET_CPUID, 1), after which cpuid is tried again
    12  b89e000000  ; mov eax,0x9e
    17  bf12100000  ; mov edi,0x1012
    1c  be01000000  ; mov esi,0x1
    21  0f05        ; syscall
    23  c3          ; ret
  `,
  restorer: `
    ; rt_sigreturn
    00  b80f000000  ; mov eax,0xf
    05  0f05        ; syscall
  `,
};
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
  const address = syscall(SYS.mmap, 0, 4096, PROT_READ | PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (address < 0) return false;
  const handler = machineCode(listings.handler);
  new NativeBuffer(4096, address).bytes.set(Buffer.concat([handler, machineCode(listings.restorer)]));
  const action = new NativeBuffer(sigaction.sizeof);
  sigaction.sa_handler.set(action.bytes, address);
  sigaction.sa_flags.set(action.bytes, SA_RESTORER | SA_ONSTACK);
  sigaction.sa_restorer.set(action.bytes, address + handler.length);
  return syscall(callNumber('rt_sigaction'), SIGNAL.SIGSEGV, action.address, 0, sigaction.sa_mask.size) === 0;
}

/**
 * The processor that programs see: one core of a Haswell (x86-64-v3, with AES), without `rdrand` and `rdseed`. Libraries choose their code
 * by the answers of `cpuid`, so that instruction is trapped.
 */
import { hash } from 'node:crypto';
import { callNumber } from '../../call-numbers.ts';
import { PR_SET_TSC, PR_TSC_SIGSEGV, SYS } from '../../constants.ts';
import { check, syscall } from '../../native.ts';
import { realProcessor } from '../real-processor.ts';
import type { Processor, RegisterWords } from '../types.ts';
import { ARCH_SET_CPUID, PTRACE_GETREGS, PTRACE_SETREGS, REGISTER } from './constants.ts';
import { trapOwnCpuid } from './own-cpuid.ts';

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

/** The instructions that are trapped, in hexadecimal. */
export const trapped = { cpuid: '0fa2', rdtsc: '0f31', rdtscp: '0f01f9' } as const;

const needed = 'cpuid_fault avx2 bmi1 bmi2 fma f16c movbe abm aes pclmulqdq'.split(' ');
let hasNeeded: boolean | undefined;

/** Programs see the real processor if it cannot trap `cpuid`, or lacks a feature of the simulated one. */
function isSimulated(): boolean {
  hasNeeded ??= needed.every((flag) => realProcessor('flags').split(' ').includes(flag));
  return hasNeeded;
}

export const x64Processor: Processor = {
  load: (tid, { address }) => void syscall(SYS.ptrace, PTRACE_GETREGS, tid, 0, address),
  store: (tid, { address }) => void syscall(SYS.ptrace, PTRACE_SETREGS, tid, 0, address),
  seen: () =>
    isSimulated()
      ? 'simulated'
      : `${realProcessor('model name')} (features ${hash('sha256', realProcessor('flags')).slice(0, 8)})`,
  features: () => answers['1']?.[3] ?? 0,
  // Enough for the registers of AVX-512, which the kernel saves if the real processor has them.
  signalStackBytes: 3632,
  prepareProcess: (inject) => void check(inject(SYS.prctl, PR_SET_TSC, PR_TSC_SIGSEGV), 'trapping rdtsc'),
  prepareProgram(inject) {
    if (isSimulated()) check(inject(callNumber('arch_prctl'), ARCH_SET_CPUID, 0), 'trapping cpuid');
  },
  emulate(code, registers, ticks) {
    const instruction = Object.values(trapped).find((bytes) => code.toString('hex').startsWith(bytes));
    if (instruction === undefined) return false;
    if (instruction === trapped.cpuid) answerCpuid(registers);
    else {
      const count = ticks();
      registers.setWord(REGISTER.rax, count % 2 ** 32);
      registers.setWord(REGISTER.rdx, Math.floor(count / 2 ** 32));
      if (instruction === trapped.rdtscp) registers.setWord(REGISTER.rcx, 0);
    }
    registers.setWord(REGISTER.rip, registers.word(REGISTER.rip) + instruction.length / 2);
    return true;
  },
  speedUpSwitches() {
    if (isSimulated()) trapOwnCpuid();
  },
};

function answerCpuid(registers: RegisterWords): void {
  const [leaf, subleaf] = [REGISTER.rax, REGISTER.rcx].map((at) => registers.bytes.readUInt32LE(at).toString(16));
  const answer = answers[`${leaf}`] ?? answers[`${leaf}.${subleaf}`];
  for (const [index, at] of [REGISTER.rax, REGISTER.rbx, REGISTER.rcx, REGISTER.rdx].entries())
    registers.setWord(at, answer?.[index] ?? 0);
}

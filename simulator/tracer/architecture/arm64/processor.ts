/**
 * The processor that programs see: one core of Armv8.1 with AES and SHA-2. Libraries choose their code by `AT_HWCAP`. It does not offer the
 * registers that identify a processor, nor SVE, nor random numbers, so they ask no further.
 */
import {
  NT_PRSTATUS,
  PR_GET_TSC,
  PR_SET_TSC,
  PR_TSC_SIGSEGV,
  PTRACE_GETREGSET,
  PTRACE_SETREGSET,
  SYS,
} from '../../constants.ts';
import { NativeBuffer, syscall } from '../../native.ts';
import { iovec, user_regs_struct } from '../../structures.ts';
import { realProcessor } from '../real-processor.ts';
import type { Processor } from '../types.ts';
import * as constants from './constants.ts';
import { own, x } from './registers.ts';

const { NT_ARM_SYSTEM_CALL, REGISTER } = constants;

/** By their names in `/proc/cpuinfo`. Without `atomics`, programs use exclusive loads and stores, whose loops cannot be stepped. */
const features = {
  fp: constants.HWCAP_FP,
  asimd: constants.HWCAP_ASIMD,
  aes: constants.HWCAP_AES,
  pmull: constants.HWCAP_PMULL,
  sha1: constants.HWCAP_SHA1,
  sha2: constants.HWCAP_SHA2,
  crc32: constants.HWCAP_CRC32,
  atomics: constants.HWCAP_ATOMICS,
} as const;
const allKeys =
  constants.PR_PAC_APIAKEY | constants.PR_PAC_APIBKEY | constants.PR_PAC_APDAKEY | constants.PR_PAC_APDBKEY;

/** The instructions that are trapped: `mrs x0` of these registers. The lowest five bits name another target. */
export const trapped = { cntvct_el0: 0xd53b_e040, cntvctss_el0: 0xd53b_e0c0, cntfrq_el0: 0xd53b_e000 } as const;
const ticksPerSecond = 1e9;

const vector = new NativeBuffer(iovec.sizeof);

export const arm64Processor: Processor = {
  load(tid, { address, bytes }) {
    transfer(PTRACE_GETREGSET, tid, address);
    bytes.copy(bytes, own.firstArgument, x(0), x(1));
  },
  store(tid, { address, bytes }) {
    if (bytes.readInt32LE(own.call) >= 0) bytes.copy(bytes, x(0), own.firstArgument, own.firstArgument + 8);
    transfer(PTRACE_SETREGSET, tid, address);
  },
  seen() {
    const lacks = Object.keys(features).filter((name) => !has(name));
    // Linux can trap the counter from 6.12 on.
    const trapsCounter = syscall(SYS.prctl, PR_GET_TSC, vector.address) === 0;
    const parts = [...lacks.map((name) => `no ${name}`), ...(trapsCounter ? [] : ['a real counter of time'])];
    return parts.length === 0 ? 'simulated' : `arm64 with ${parts.join(', ')}`;
  },
  features: () => Object.entries(features).reduce((all, [name, bit]) => all | (has(name) ? bit : 0), 0),
  // Enough for the registers of SVE, which the kernel saves if a program uses them although they are not offered.
  signalStackBytes: 8192,
  // Each exec undoes both of these. An older kernel, or a processor that cannot sign, refuses its call.
  prepareProgram(inject) {
    inject(SYS.prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
    // Functions sign their return addresses with random keys.
    inject(SYS.prctl, constants.PR_PAC_SET_ENABLED_KEYS, allKeys, 0);
  },
  emulate(code, registers, ticks) {
    const target = code.readUInt32LE() % 32;
    const instruction = code.readUInt32LE() - target;
    if (!Object.values<number>(trapped).includes(instruction)) return false;
    const value = instruction === trapped.cntfrq_el0 ? ticksPerSecond : ticks();
    if (target < 31) registers.setWord(x(target), value);
    registers.setWord(REGISTER.pc, registers.word(REGISTER.pc) + 4);
    return true;
  },
};

function has(feature: string): boolean {
  return realProcessor('Features').split(' ').includes(feature);
}

function transfer(request: number, tid: number, address: number): void {
  vector.setWord(iovec.iov_base.offset, address);
  vector.setWord(iovec.iov_len.offset, user_regs_struct.sizeof);
  syscall(SYS.ptrace, request, tid, NT_PRSTATUS, vector.address);
  vector.setWord(iovec.iov_base.offset, address + own.call);
  vector.setWord(iovec.iov_len.offset, 4);
  syscall(SYS.ptrace, request, tid, NT_ARM_SYSTEM_CALL, vector.address);
}

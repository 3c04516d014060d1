import { callNumber } from '../../call-numbers.ts';
import {
  MAP_ANONYMOUS,
  MAP_PRIVATE,
  PROT_EXEC,
  PROT_READ,
  PROT_WRITE,
  SA_ONSTACK,
  SA_RESTORER,
  SIGNAL,
  SYS,
} from '../../constants.ts';
import { NativeBuffer, syscall } from '../../native.ts';
import { sigaction } from '../../structures.ts';
import { machineCode } from '../../vdso.ts';
import { ARCH_SET_CPUID } from './constants.ts';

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
 * machine that makes a stop half as slow again. So the supervisor traps it too, until one of its own libraries asks.
 */
export function trapOwnCpuid(): void {
  hasOwnHandler ??= installOwnHandler();
  if (hasOwnHandler) syscall(callNumber('arch_prctl'), ARCH_SET_CPUID, 0);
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
  return syscall(SYS.rt_sigaction, SIGNAL.SEGV, action.address, 0, sigaction.sa_mask.size) === 0;
}

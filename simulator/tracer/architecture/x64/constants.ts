/** Numbers that only x86-64 has, under the names of the C headers. `kernel-headers.test.ts` checks each. */
export const ARCH_SET_CPUID = 0x1012;
export const EM_X86_64 = 62;
export const NT_X86_XSTATE = 0x202;
export const PTRACE_GETREGS = 12;
export const PTRACE_SETREGS = 13;
export const R_X86_64_RELATIVE = 8;
export const X86_EFLAGS_PF = 4;
export const X86_EFLAGS_AF = 0x10;
export const X86_EFLAGS_RF = 0x10000;

/** The offsets in `struct user_regs_struct`, whose fields have 64 bits. `orig_rax` has the number of the call; -1 makes the kernel skip it. */
export const REGISTER = {
  r15: 0,
  r14: 8,
  r13: 16,
  r12: 24,
  rbp: 32,
  rbx: 40,
  r11: 48,
  r10: 56,
  r9: 64,
  r8: 72,
  rax: 80,
  rcx: 88,
  rdx: 96,
  rsi: 104,
  rdi: 112,
  orig_rax: 120,
  rip: 128,
  eflags: 144,
  rsp: 152,
  fs_base: 168,
  gs_base: 176,
} as const;

/** Numbers that only arm64 has, under the names of the C headers. `kernel-headers.test.ts` checks each. */
export const EM_AARCH64 = 183;
export const HWCAP_FP = 1;
export const HWCAP_ASIMD = 2;
export const HWCAP_AES = 8;
export const HWCAP_PMULL = 0x10;
export const HWCAP_SHA1 = 0x20;
export const HWCAP_SHA2 = 0x40;
export const HWCAP_CRC32 = 0x80;
export const HWCAP_ATOMICS = 0x100;
export const NT_ARM_SYSTEM_CALL = 0x404;
export const NT_PRFPREG = 2;
export const PR_PAC_SET_ENABLED_KEYS = 60;
export const PR_PAC_APIAKEY = 1;
export const PR_PAC_APIBKEY = 2;
export const PR_PAC_APDAKEY = 4;
export const PR_PAC_APDBKEY = 8;
export const R_AARCH64_RELATIVE = 1027;

/** The offsets in `struct user_regs_struct`, whose fields have 64 bits. It begins with the registers x0 to x30. */
export const REGISTER = { sp: 248, pc: 256, pstate: 264 } as const;

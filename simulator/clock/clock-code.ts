/** The code that replaces the functions of the vDSO. It reads the time from a page that the supervisor shares with a host's processes. */
import { jumpInstruction, machineCode, type Vdso } from '#simulator/tracer/vdso';

/** The offsets in the shared page. */
export const page = {
  /** The monotonic clock, in nanoseconds. */
  monotonic: 0x00,
  /** What is added for the wall clock. */
  wallOffset: 0x08,
  /** What each reading adds to the clock. */
  step: 0x10,
  /** The readings that are left. After them the code makes the system call, so a thread that waits for a time cannot keep its turn. */
  budget: 0x18,
  /** 1: a clock was read; 3: the wall clock was. */
  marks: 0x1c,
  /** Room for a path that replaces the argument of a call. */
  path: 0x40,
  size: 4096,
} as const;

const entries = {
  __vdso_clock_gettime: 0x00,
  __vdso_gettimeofday: 0x5a,
  __vdso_time: 0x85,
  __vdso_getcpu: 0xa1,
  __vdso_getrandom: 0xb2,
} as const;
const pageAddressAt = 0x11;

/** In the form of `machineCode`. `virtualVdso` puts the address of the page into the `movabs`. */
export const listing = `
  ; clock_gettime(id, result): only the wall clocks (0, 5, 11) and the monotonic ones (1, 4, 6, 7)
  00  83ff0b                ; cmp edi,0xb
  03  774d                  ; ja 52
  05  b8f3080000            ; mov eax,0x8f3
  0a  0fa3f8                ; bt eax,edi
  0d  7343                  ; jae 52
  0f  48b90000000000000000  ; movabs rcx,0x0
  19  ff4918                ; dec dword [rcx+0x18]
  1c  7834                  ; js 52
  1e  488b4110              ; mov rax,[rcx+0x10]
  22  480301                ; add rax,[rcx]
  25  488901                ; mov [rcx],rax
  28  80491c01              ; or byte [rcx+0x1c],0x1
  2c  ba21080000            ; mov edx,0x821
  31  0fa3fa                ; bt edx,edi
  34  7308                  ; jae 3e
  36  48034108              ; add rax,[rcx+0x8]
  3a  80491c02              ; or byte [rcx+0x1c],0x2
  3e  31d2                  ; xor edx,edx
  40  b900ca9a3b            ; mov ecx,0x3b9aca00
  45  48f7f1                ; div rcx
  48  488906                ; mov [rsi],rax
  4b  48895608              ; mov [rsi+0x8],rdx
  4f  31c0                  ; xor eax,eax
  51  c3                    ; ret
  52  b8e4000000            ; mov eax,0xe4
  57  0f05                  ; syscall
  59  c3                    ; ret
  ; gettimeofday(result, zone)
  5a  4885f6                ; test rsi,rsi
  5d  7404                  ; je 63
  5f  48832600              ; and qword [rsi],0x0
  63  4885ff                ; test rdi,rdi
  66  741a                  ; je 82
  68  4889fe                ; mov rsi,rdi
  6b  31ff                  ; xor edi,edi
  6d  e88effffff            ; call 0
  72  8b4608                ; mov eax,dword [rsi+0x8]
  75  31d2                  ; xor edx,edx
  77  b9e8030000            ; mov ecx,0x3e8
  7c  f7f1                  ; div ecx
  7e  48894608              ; mov [rsi+0x8],rax
  82  31c0                  ; xor eax,eax
  84  c3                    ; ret
  ; time(result)
  85  4989f8                ; mov r8,rdi
  88  4883ec10              ; sub rsp,0x10
  8c  4889e6                ; mov rsi,rsp
  8f  31ff                  ; xor edi,edi
  91  e86affffff            ; call 0
  96  58                    ; pop rax
  97  5a                    ; pop rdx
  98  4d85c0                ; test r8,r8
  9b  7403                  ; je a0
  9d  498900                ; mov [r8],rax
  a0  c3                    ; ret
  ; getcpu(core, memory node)
  a1  31c0                  ; xor eax,eax
  a3  4885ff                ; test rdi,rdi
  a6  7402                  ; je aa
  a8  8907                  ; mov dword [rdi],eax
  aa  4885f6                ; test rsi,rsi
  ad  7402                  ; je b1
  af  8906                  ; mov dword [rsi],eax
  b1  c3                    ; ret
  ; getrandom: ENOSYS, so that the C library makes the system call
  b2  48c7c0daffffff        ; mov rax,0xffffffffffffffda
  b9  c3                    ; ret
`;

const code = machineCode(listing);

/** The image of a vDSO whose functions use the page at `pageAddress`. @throws if there is no room for the code */
export function virtualVdso({ image, functions, freeFrom }: Vdso, pageAddress: number): Buffer {
  if (freeFrom + code.length > image.length)
    throw new Error('the vDSO of this kernel has no room for the virtual clock');
  const patched = Buffer.from(image);
  patched.set(code, freeFrom);
  patched.writeBigUInt64LE(BigInt(pageAddress), freeFrom + pageAddressAt);
  for (const [name, entry] of Object.entries(entries)) {
    const at = functions.get(name);
    if (at !== undefined) patched.set(jumpInstruction(at, freeFrom + entry), at);
  }
  return patched;
}

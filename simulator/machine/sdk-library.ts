/**
 * Builds the library that the Antithesis SDKs prefer to any variable, and that instrumented programs link against. It is for x86-64, and
 * makes its own system calls, so it loads with any C library.
 */

import {
  DT_HASH,
  DT_NULL,
  DT_STRSZ,
  DT_STRTAB,
  DT_SYMENT,
  DT_SYMTAB,
  ET_DYN,
  PF_R,
  PF_W,
  PF_X,
  PT_DYNAMIC,
  PT_GNU_STACK,
  PT_LOAD,
  STB_GLOBAL,
  STT_FUNC,
} from '#simulator/tracer/constants';
import { Elf64_Dyn, Elf64_Ehdr, Elf64_Phdr, Elf64_Shdr, Elf64_Sym } from '#simulator/tracer/structures';
import { machineCode } from '#simulator/tracer/vdso';
import { elfHeader } from './elf.ts';

export const sdkLibraryPath = '/usr/lib/libvoidstar.so';

export const listings: Readonly<Record<'returnZero' | 'returnRandom' | 'appendLine', string>> = {
  returnZero: `
    00  31c0  ; xor eax,eax
    02  c3    ; ret
  `,
  returnRandom: `
    ; Returns 8 bytes from getrandom.
    00  50          ; push rax
    01  4889e7      ; mov rdi,rsp
    04  be08000000  ; mov esi,0x8
    09  31d2        ; xor edx,edx
    0b  b83e010000  ; mov eax,0x13e
    10  0f05        ; syscall
    12  58          ; pop rax
    13  c3          ; ret
  `,
  appendLine: `
    ; Appends rsi bytes at rdi, and a line break. It keeps no descriptor, because programs close those.
    00  4881ec98000000      ; sub rsp,0x98
    07  48893c24            ; mov qword [rsp],rdi
    0b  4889742408          ; mov qword [rsp+0x8],rsi
    10  4c8d4601            ; lea r8,[rsi+0x1]
    ; The line break follows the code, and the path follows that.
    14  4c8d156b000000      ; lea r10,[rel 86]
    1b  4c89542410          ; mov qword [rsp+0x10],r10
    20  48c744241801000000  ; mov qword [rsp+0x18],0x1
    ; open(path, O_WRONLY + O_APPEND + O_CLOEXEC)
    29  498d7a01            ; lea rdi,[r10+0x1]
    2d  be01040800          ; mov esi,0x80401
    32  b802000000          ; mov eax,0x2
    37  0f05                ; syscall
    39  85c0                ; test eax,eax
    3b  7820                ; js 5d
    ; r9 = writev(eax, rsp, 2)
    3d  89c7                ; mov edi,eax
    3f  4889e6              ; mov rsi,rsp
    42  ba02000000          ; mov edx,0x2
    47  b814000000          ; mov eax,0x14
    4c  0f05                ; syscall
    4e  4989c1              ; mov r9,rax
    ; close
    51  b803000000          ; mov eax,0x3
    56  0f05                ; syscall
    58  4d39c1              ; cmp r9,r8
    5b  7421                ; je 7e
    ; The line is lost. A zero byte shows that, and needs neither a descriptor nor room on the disk: stat(path, rsp)
    5d  498d7a01            ; lea rdi,[r10+0x1]
    61  4889e6              ; mov rsi,rsp
    64  b804000000          ; mov eax,0x4
    69  0f05                ; syscall
    6b  85c0                ; test eax,eax
    6d  780f                ; js 7e
    ; truncate(path, st_size + 1)
    6f  488b742430          ; mov rsi,qword [rsp+0x30]
    74  48ffc6              ; inc rsi
    77  b84c000000          ; mov eax,0x4c
    7c  0f05                ; syscall
    7e  4881c498000000      ; add rsp,0x98
    85  c3                  ; ret
  `,
};

/** Zero tells instrumented code that it need not report an edge again. */
const idleFunctions = [
  'fuzz_flush',
  'fuzz_set_source_name',
  'fuzz_info_message',
  'fuzz_error_message',
  'init_coverage_module',
  'notify_coverage',
  '__sanitizer_cov_trace_pc_guard',
  '__sanitizer_cov_trace_pc_guard_init',
  '__sanitizer_cov_trace_pc_guard_internal',
];
const functions: readonly (readonly [name: string, code: string])[] = [
  ...idleFunctions.map((name) => [name, listings.returnZero] as const),
  ['fuzz_get_random', listings.returnRandom],
  ['fuzz_json_data', listings.appendLine],
];

const segmentCount = 4;
const dynamicCount = 6;
/** Loaders write to the dynamic table, so it is mapped once more, this much higher. */
const writableAt = 0x10000;

/** The ELF file of a library that appends each record to the existing file `output`. */
export function sdkLibrary(output: string): Buffer {
  const names = functions.map(([name]) => Buffer.from(`${name}\0`));
  const codes = functions.map(([, code]) => machineCode(code));
  const strings = Buffer.concat([Buffer.alloc(1), ...names]);
  // One bucket, whose chain leads from the last symbol to the first.
  const hash = Buffer.from(Uint32Array.of(1, names.length + 1, names.length, 0, ...names.keys()).buffer);
  const symbolsAt = Elf64_Ehdr.sizeof + segmentCount * Elf64_Phdr.sizeof;
  const dynamicAt = symbolsAt + (names.length + 1) * Elf64_Sym.sizeof;
  const dynamicBytes = dynamicCount * Elf64_Dyn.sizeof;
  const hashAt = dynamicAt + dynamicBytes;
  const stringsAt = hashAt + hash.length;
  const before = (parts: readonly Buffer[], index: number): number => Buffer.concat(parts.slice(0, index)).length;
  const symbols = codes.map(({ length }, index) =>
    Elf64_Sym.encode({
      st_name: 1 + before(names, index),
      st_info: (STB_GLOBAL << 4) | STT_FUNC,
      st_shndx: 1,
      st_value: stringsAt + strings.length + before(codes, index),
      st_size: length,
    }),
  );
  const entry = (tag: number, value: number): Buffer => Elf64_Dyn.encode({ d_tag: tag, d_un: value });
  const body = Buffer.concat([
    Elf64_Sym.encode({}),
    ...symbols,
    entry(DT_HASH, hashAt),
    entry(DT_SYMTAB, symbolsAt),
    entry(DT_SYMENT, Elf64_Sym.sizeof),
    entry(DT_STRTAB, stringsAt),
    entry(DT_STRSZ, strings.length),
    entry(DT_NULL, 0),
    hash,
    strings,
    ...codes,
    Buffer.from(`\n${output}\0`),
  ]);
  const table = { offset: dynamicAt, address: writableAt + dynamicAt, size: dynamicBytes };
  return Buffer.concat([
    elfHeader({ e_type: ET_DYN, e_phnum: segmentCount, e_shentsize: Elf64_Shdr.sizeof }),
    segment(PT_LOAD, PF_R | PF_X, { offset: 0, address: 0, size: symbolsAt + body.length }),
    segment(PT_LOAD, PF_R | PF_W, table),
    segment(PT_DYNAMIC, PF_R | PF_W, table),
    segment(PT_GNU_STACK, PF_R | PF_W, { offset: 0, address: 0, size: 0 }),
    body,
  ]);
}

function segment(
  type: number,
  flags: number,
  { offset, address, size }: Readonly<Record<'offset' | 'address' | 'size', number>>,
): Buffer {
  const alignment = type === PT_LOAD ? 4096 : 8;
  const place = { p_offset: offset, p_vaddr: address, p_paddr: address, p_filesz: size, p_memsz: size };
  return Elf64_Phdr.encode({ p_type: type, p_flags: flags, ...place, p_align: alignment });
}

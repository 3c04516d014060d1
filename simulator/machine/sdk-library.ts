/**
 * Builds the library that the Antithesis SDKs prefer to any variable, and that instrumented programs link against. It is for this architecture, and
 * makes its own system calls, so it loads with any C library.
 */

import { architecture } from '#simulator/tracer/architecture';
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

const { listings, elf, instructions } = architecture;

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
  const texts = Buffer.concat([Buffer.alloc(1), ...names]);
  // The code follows, and has to be aligned.
  const unit = instructions.breakpoint.length / 2;
  const strings = Buffer.concat([texts], unit * Math.ceil(texts.length / unit));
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
  const alignment = type === PT_LOAD ? elf.pageBytesMax : 8;
  const place = { p_offset: offset, p_vaddr: address, p_paddr: address, p_filesz: size, p_memsz: size };
  return Elf64_Phdr.encode({ p_type: type, p_flags: flags, ...place, p_align: alignment });
}

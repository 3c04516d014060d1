/**
 * Builds the library that the Antithesis SDKs prefer to any variable, and that instrumented programs link against. It is for x86-64, and
 * makes its own system calls, so it loads with any C library.
 */

export const sdkLibraryPath = '/usr/lib/libvoidstar.so';

/** xor eax,eax; ret */
const returnZero = '31c0c3';
/** push rax; mov rdi,rsp; mov esi,8; xor edx,edx; getrandom; pop rax; ret */
const returnRandom = '504889e7be0800000031d2b83e0100000f0558c3';
/** Appends rsi bytes at rdi, and a line break. It keeps no descriptor, because programs close those. A line break and the path follow it. */
const appendLine = [
  '4881ec98000000', // sub rsp,152
  '48893c24 4889742408 4c8d4601', // mov [rsp],rdi; mov [rsp+8],rsi; lea r8,[rsi+1]
  '4c8d156b000000 4c89542410 48c744241801000000', // lea r10,[the line break]; mov [rsp+16],r10; mov [rsp+24],1
  '498d7a01 be01040800 b802000000 0f05 85c0 7820', // open(r10+1, O_WRONLY|O_APPEND|O_CLOEXEC); js lost
  '89c7 4889e6 ba02000000 b814000000 0f05 4989c1', // r9 = writev(eax, rsp, 2)
  'b803000000 0f05 4d39c1 7421', // close; cmp r9,r8; je done
  // A zero byte shows the loss. It needs neither a descriptor nor room on the disk.
  '498d7a01 4889e6 b804000000 0f05 85c0 780f', // lost: stat(r10+1, rsp); js done
  '488b742430 48ffc6 b84c000000 0f05', // truncate(r10+1, size+1)
  '4881c498000000 c3', // done: add rsp,152; ret
].join('');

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
  ...idleFunctions.map((name) => [name, returnZero] as const),
  ['fuzz_get_random', returnRandom],
  ['fuzz_json_data', appendLine],
];

const bytesOf = { header: 64, segment: 56, symbol: 24 } as const;
const segmentCount = 4;
const PT = { LOAD: 1, DYNAMIC: 2, GNU_STACK: 0x6474e551 } as const;
const PF = { RX: 5, RW: 6 } as const;
const DT = { NULL: 0, HASH: 4, STRTAB: 5, SYMTAB: 6, STRSZ: 10, SYMENT: 11 } as const;
const [ET_DYN, EM_X86_64, GLOBAL_FUNCTION] = [3, 62, 0x12];
/** Loaders write to the dynamic table, so it is mapped once more, this much higher. */
const writableAt = 0x10000;

/** The ELF file of a library that appends each record to the existing file `output`. */
export function sdkLibrary(output: string): Buffer {
  const names = functions.map(([name]) => Buffer.from(`${name}\0`));
  const codes = functions.map(([, code]) => Buffer.from(code.replaceAll(' ', ''), 'hex'));
  const strings = Buffer.concat([Buffer.alloc(1), ...names]);
  // One bucket, whose chain leads from the last symbol to the first.
  const hash = numbers(4, 1, names.length + 1, names.length, 0, ...names.keys());
  const symbolsAt = bytesOf.header + segmentCount * bytesOf.segment;
  const dynamicAt = symbolsAt + (names.length + 1) * bytesOf.symbol;
  const dynamicBytes = 16 * Object.keys(DT).length;
  const hashAt = dynamicAt + dynamicBytes;
  const stringsAt = hashAt + hash.length;
  const before = (parts: readonly Buffer[], index: number): number => Buffer.concat(parts.slice(0, index)).length;
  const symbols = codes.flatMap(({ length }, index) => [
    numbers(4, 1 + before(names, index)),
    numbers(2, GLOBAL_FUNCTION, 1),
    numbers(8, stringsAt + strings.length + before(codes, index), length),
  ]);
  const body = Buffer.concat([
    Buffer.alloc(bytesOf.symbol),
    ...symbols,
    numbers(8, DT.HASH, hashAt, DT.SYMTAB, symbolsAt, DT.SYMENT, bytesOf.symbol),
    numbers(8, DT.STRTAB, stringsAt, DT.STRSZ, strings.length, DT.NULL, 0),
    hash,
    strings,
    ...codes,
    Buffer.from(`\n${output}\0`),
  ]);
  const table = { offset: dynamicAt, address: writableAt + dynamicAt, size: dynamicBytes };
  return Buffer.concat([
    Buffer.from('\x7fELF\x02\x01\x01'.padEnd(16, '\0'), 'latin1'),
    numbers(2, ET_DYN, EM_X86_64, 1, 0),
    numbers(8, 0, bytesOf.header, 0),
    numbers(2, 0, 0, bytesOf.header, bytesOf.segment, segmentCount, 64, 0, 0),
    segment(PT.LOAD, PF.RX, { offset: 0, address: 0, size: symbolsAt + body.length }),
    segment(PT.LOAD, PF.RW, table),
    segment(PT.DYNAMIC, PF.RW, table),
    segment(PT.GNU_STACK, PF.RW, { offset: 0, address: 0, size: 0 }),
    body,
  ]);
}

function segment(
  type: number,
  flags: number,
  { offset, address, size }: Readonly<Record<'offset' | 'address' | 'size', number>>,
): Buffer {
  const alignment = type === PT.LOAD ? 4096 : 8;
  return Buffer.concat([numbers(4, type, flags), numbers(8, offset, address, address, size, size, alignment)]);
}

function numbers(bytes: number, ...values: readonly number[]): Buffer {
  const buffer = Buffer.alloc(bytes * values.length);
  for (const [index, value] of values.entries()) buffer.writeUIntLE(value, index * bytes, Math.min(bytes, 6));
  return buffer;
}

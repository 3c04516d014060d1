/**
 * Two libraries make random numbers that the seed would not decide. `std::random_device` of C++ uses the instruction `rdseed`, which
 * cannot be trapped. OpenSSL mixes in addresses, which move with every path and variable. So their functions are replaced by ones that ask
 * the kernel.
 */
import { hash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { dynamicSymbols, patchCode } from '#simulator/tracer/vdso';
import { CALL } from '../linux.ts';
import { places } from '../places.ts';
import type { Root } from '../roots/root.ts';

/** `address`: as the ELF file has it. */
type Patch = Readonly<{ address: number; code: Buffer }>;

const library = /\/lib(?:stdc\+\+|crypto)\.so[.\d]*$/;
/** Node has OpenSSL in its program. */
const nodeProgram = /^node(?:js)?[-.\d]*$/;
/** Fills rsi bytes at rdi. again: test rsi,rsi; jle done; xor edx,edx; getrandom; add rdi,rax; sub rsi,rax; jmp again; done: return 1 */
const fill = '4885f67e1131d2b83e0100000f054801c74829c6ebeab801000000c3';
/** movsxd rsi,esi */
const randBytes = `4863f6${fill}`;
/** mov rdi,rsi; mov rsi,rdx */
const randBytesEx = `4889f74889d6${fill}`;
const functions: Readonly<Record<string, string>> = {
  // std::random_device::_M_getval(): push rax; mov rdi,rsp; mov esi,4; xor edx,edx; mov eax,318 (getrandom); syscall; pop rax; ret
  _ZNSt13random_device9_M_getvalEv: '504889e7be0400000031d2b83e0100000f0558c3',
  RAND_bytes: randBytes,
  RAND_priv_bytes: randBytes,
  RAND_bytes_ex: randBytesEx,
  RAND_priv_bytes_ex: randBytesEx,
};
const entryAt = 24;
const programHeader = { at: 32, count: 56, bytes: 56, offset: 8, address: 16, size: 32, typeLoad: 1 } as const;
const [PROT_READ, MAP_PRIVATE] = [1, 2];

const copies = new Map<string, string | null>();
/** By path. The addresses are counted from the entry point. */
const programPatches = new Map<string, readonly Patch[]>();

/** The path of the copy that replaces `path`; null: it needs none. */
export function seededLibrary(root: Root, path: string): string | null {
  if (!library.test(path) || path.startsWith(`${places.staged}/`)) return null;
  const key = `${root.origin}:${path}`;
  if (!copies.has(key))
    copies.set(
      key,
      patchedCopy(root.outside(path, true), `${places.staged}/${hash('sha1', key).slice(0, 8)}-${basename(path)}`),
    );
  return copies.get(key) ?? null;
}

/** Patches the program `path`, which the thread has just loaded with its entry point at `entry`. */
export function seedProgram(tid: number, path: string, entry: number): void {
  if (!nodeProgram.test(basename(path))) return;
  const patches = programPatches.get(path) ?? patchesOfProgram(`/proc/${tid}/exe`);
  programPatches.set(path, patches);
  for (const { address, code } of patches) patchCode(tid, entry + address, code);
}

function patchedCopy(path: string, copy: string): string | null {
  try {
    const elf = readFileSync(path);
    for (const { address, code } of patchesOf(elf)) {
      const offset = offsetOf(elf, address);
      if (offset !== null) elf.set(code, offset);
    }
    writeFileSync(copy, elf);
    return copy;
  } catch {
    return null; // the loader also tries paths that do not exist
  }
}

/** The file is large, so it is mapped instead of read. */
function patchesOfProgram(path: string): readonly Patch[] {
  const file = openSync(path, 'r');
  const { size } = fstatSync(file);
  const mapped = check(syscall(CALL.mmap, 0, size, PROT_READ, MAP_PRIVATE, file, 0), 'mmap');
  closeSync(file);
  const elf = new NativeBuffer(size, mapped);
  try {
    return patchesOf(elf.bytes).map(({ address, code }) => ({ address: address - elf.word(entryAt), code }));
  } catch {
    return []; // another program of that name, without symbols
  }
}

function patchesOf(elf: Buffer): readonly Patch[] {
  const symbols = dynamicSymbols(elf, Object.keys(functions));
  return Object.entries(functions).flatMap(([name, code]) => {
    const address = symbols.get(name) ?? 0; // 0: it is imported
    return address === 0 ? [] : [{ address, code: Buffer.from(code, 'hex') }];
  });
}

function offsetOf(elf: Buffer, address: number): number | null {
  const word = (at: number): number => Number(elf.readBigUInt64LE(at));
  for (let index = 0; index < elf.readUInt16LE(programHeader.count); index += 1) {
    const at = word(programHeader.at) + index * programHeader.bytes;
    const inside = address - word(at + programHeader.address);
    const isInside =
      elf.readUInt32LE(at) === programHeader.typeLoad && inside >= 0 && inside < word(at + programHeader.size);
    if (isInside) return word(at + programHeader.offset) + inside;
  }
  return null;
}

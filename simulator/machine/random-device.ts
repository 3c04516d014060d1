/**
 * Two libraries make random numbers that the seed would not decide. `std::random_device` of C++ uses the instruction `rdseed`, which
 * cannot be trapped. OpenSSL mixes in addresses, which move with every path and variable. So their functions are replaced by ones that ask
 * the kernel.
 */
import { hash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { MAP_PRIVATE, PROT_READ, PT_LOAD, SYS } from '#simulator/tracer/constants';
import { Elf64_Ehdr, Elf64_Phdr } from '#simulator/tracer/structures';
import { dynamicSymbols, machineCode, patchCode } from '#simulator/tracer/vdso';
import { places } from '../places.ts';
import type { Root } from '../roots/root.ts';

/** `address`: as the ELF file has it. */
type Patch = Readonly<{ address: number; code: Buffer }>;

const library = /\/lib(?:stdc\+\+|crypto)\.so[.\d]*$/;
/** Node has OpenSSL in its program. */
const nodeProgram = /^node(?:js)?[-.\d]*$/;
/** Each of the two beginnings goes on with `fill`. */
export const listings: Readonly<Record<'getValue' | 'bytes' | 'bytesEx' | 'fill', string>> = {
  getValue: `
    ; Returns 4 bytes from getrandom.
    00  50          ; push rax
    01  4889e7      ; mov rdi,rsp
    04  be04000000  ; mov esi,0x4
    09  31d2        ; xor edx,edx
    0b  b83e010000  ; mov eax,0x13e
    10  0f05        ; syscall
    12  58          ; pop rax
    13  c3          ; ret
  `,
  bytes: `
    ; RAND_bytes(buffer, count)
    00  4863f6  ; movsxd rsi,esi
  `,
  bytesEx: `
    ; RAND_bytes_ex(context, buffer, count)
    00  4889f7  ; mov rdi,rsi
    03  4889d6  ; mov rsi,rdx
  `,
  fill: `
    ; Fills rsi bytes at rdi from getrandom, and returns 1.
    00  4885f6      ; test rsi,rsi
    03  7e11        ; jle 16
    05  31d2        ; xor edx,edx
    07  b83e010000  ; mov eax,0x13e
    0c  0f05        ; syscall
    0e  4801c7      ; add rdi,rax
    11  4829c6      ; sub rsi,rax
    14  ebea        ; jmp 0
    16  b801000000  ; mov eax,0x1
    1b  c3          ; ret
  `,
};
const functions: Readonly<Record<string, readonly string[]>> = {
  _ZNSt13random_device9_M_getvalEv: [listings.getValue], // std::random_device::_M_getval()
  RAND_bytes: [listings.bytes, listings.fill],
  RAND_priv_bytes: [listings.bytes, listings.fill],
  RAND_bytes_ex: [listings.bytesEx, listings.fill],
  RAND_priv_bytes_ex: [listings.bytesEx, listings.fill],
};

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
  const mapped = check(syscall(SYS.mmap, 0, size, PROT_READ, MAP_PRIVATE, file, 0), 'mmap');
  closeSync(file);
  const elf = new NativeBuffer(size, mapped);
  try {
    return patchesOf(elf.bytes).map(({ address, code }) => ({
      address: address - Elf64_Ehdr.e_entry.get(elf.bytes),
      code,
    }));
  } catch {
    return []; // another program of that name, without symbols
  }
}

function patchesOf(elf: Buffer): readonly Patch[] {
  const symbols = dynamicSymbols(elf, Object.keys(functions));
  return Object.entries(functions).flatMap(([name, parts]) => {
    const address = symbols.get(name) ?? 0; // 0: it is imported
    return address === 0 ? [] : [{ address, code: Buffer.concat(parts.map(machineCode)) }];
  });
}

function offsetOf(elf: Buffer, address: number): number | null {
  for (let index = 0; index < Elf64_Ehdr.e_phnum.get(elf); index += 1) {
    const at = Elf64_Ehdr.e_phoff.get(elf) + index * Elf64_Phdr.sizeof;
    const inside = address - Elf64_Phdr.p_vaddr.get(elf, at);
    const isInside =
      Elf64_Phdr.p_type.get(elf, at) === PT_LOAD && inside >= 0 && inside < Elf64_Phdr.p_filesz.get(elf, at);
    if (isInside) return Elf64_Phdr.p_offset.get(elf, at) + inside;
  }
  return null;
}

import { closeSync, openSync, readdirSync, readFileSync, readlinkSync, readSync, writeSync } from 'node:fs';
import { orElse } from '#foundation';

/** A file of a process; empty when the process has ended or may not be inspected. */
export function procText(pid: number, file: string): string {
  return orElse(() => readFileSync(`/proc/${pid}/${file}`, 'latin1'), '');
}

/** The numbered entries of a directory of a process. */
export function procEntries(pid: number, directory: 'task' | 'fd'): readonly string[] {
  return orElse(() => readdirSync(`/proc/${pid}/${directory}`), []);
}

/** What each descriptor of a process refers to, such as `socket:[4711]`. */
export function descriptors(pid: number): ReadonlyMap<string, string> {
  return new Map(procEntries(pid, 'fd').map((fd) => [fd, orElse(() => readlinkSync(`/proc/${pid}/fd/${fd}`), '')]));
}

export type Mapping = Readonly<{
  from: number;
  to: number;
  isCode: boolean;
  offset: number;
  inode: string;
  path: string;
}>;

export function mappings(pid: number): readonly Mapping[] {
  const lines = procText(pid, 'maps').matchAll(/^(\w+)-(\w+) ..(.). (\w+) (\S+ \d+) +(\S.*)$/gm);
  return Array.from(lines, ([, from, to, right, offset, inode = '', path = '']) => ({
    from: Number(`0x${from}`),
    to: Number(`0x${to}`),
    isCode: right === 'x',
    offset: Number(`0x${offset}`),
    inode,
    path: Buffer.from(path, 'latin1').toString(),
  }));
}

/** The memory of the program that a process runs now. A program that replaces it later is out of reach, so it is never damaged. */
export class Memory {
  readonly #file: number;

  private constructor(pid: number) {
    this.#file = openSync(`/proc/${pid}/mem`, 'r+');
  }

  static of<T>(pid: number, act: (memory: Memory) => T): T {
    const memory = new Memory(pid);
    try {
      return act(memory);
    } finally {
      closeSync(memory.#file);
    }
  }

  read(address: number, length: number): Buffer {
    const bytes = Buffer.alloc(length);
    if (readSync(this.#file, bytes, 0, length, address) !== length) throw new Error('its memory cannot be read');
    return bytes;
  }

  write(address: number, bytes: Buffer): void {
    if (writeSync(this.#file, bytes, 0, bytes.length, address) !== bytes.length)
      throw new Error('its memory cannot be written');
  }

  word(address: number): number {
    return Number(this.read(address, 8).readBigInt64LE());
  }

  setWord(address: number, value: number): void {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64LE(BigInt(value));
    this.write(address, bytes);
  }
}

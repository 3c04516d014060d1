import { mkdirSync } from 'node:fs';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { CALL } from '../linux.ts';

const [MS_BIND, MS_REC] = [0x1000, 0x4000];
const MNT_DETACH = 2;
const slotBytes = 4096;
const texts = new NativeBuffer(4 * slotBytes);

/** A file system in memory. Its inode numbers and the order in its directories repeat, which those of a real disk do not. */
export function mountMemory(path: string): void {
  mount('tmpfs', path, 0, 'size=16g,nr_inodes=1m,mode=755');
}

export function bindDirectory(from: string, to: string): void {
  mount(from, to, MS_BIND | MS_REC, '');
}

export function unmount(path: string): void {
  check(syscall(CALL.umount2, textAt(0, path), MNT_DETACH), `unmounting ${path}`);
}

function mount(source: string, target: string, flags: number, options: string): void {
  mkdirSync(target, { recursive: true });
  const [from, to, type, data] = [source, target, 'tmpfs', options].map((text, slot) => textAt(slot, text));
  check(syscall(CALL.mount, from, to, type, flags, data), `mounting ${target}`);
}

/** The address of a C string, until the slot is used again. */
function textAt(slot: number, text: string): number {
  texts.bytes.write(`${text}\0`, slot * slotBytes);
  return texts.address + slot * slotBytes;
}

import { ERRNO, SYS } from './constants.ts';
import { check, NativeBuffer, syscall } from './native.ts';
import { type Field, iovec } from './structures.ts';

const CHUNK = 65_536;
const TEXT_STEP = 256;
const transfer = new NativeBuffer(CHUNK);
/** Two `struct iovec`: the local one, then the remote one. */
const vectors = new NativeBuffer(2 * iovec.sizeof);
iovec.iov_base.set(vectors.bytes, transfer.address);

/** The memory of another process. What is not mapped reads as zeros. */
export class RemoteMemory {
  readonly #pid: number;

  constructor(pid: number) {
    this.#pid = pid;
  }

  /** Reads at most 64 KiB into a shared buffer, which the next read or write overwrites. */
  peek(address: number, length: number): NativeBuffer {
    if (length > CHUNK) throw new RangeError(`cannot read ${length} bytes at once`);
    const copied = this.#copy(SYS.process_vm_readv, address, length);
    if (copied < length) transfer.bytes.fill(0, copied, length);
    return transfer;
  }

  read(address: number, length: number): Buffer {
    const bytes = Buffer.allocUnsafe(length);
    for (let done = 0; done < length; done += CHUNK) {
      const size = Math.min(CHUNK, length - done);
      this.peek(address + done, size).bytes.copy(bytes, done, 0, size);
    }
    return bytes;
  }

  /** Reads a field of the structure at `address`. */
  get(field: Field, address: number): number {
    return field.get(this.peek(address + field.offset, field.size).bytes, -field.offset);
  }

  set(field: Field, address: number, value: number): void {
    field.set(transfer.bytes, value, -field.offset);
    this.#copy(SYS.process_vm_writev, address + field.offset, field.size);
  }

  readWord(address: number): number {
    return this.peek(address, 8).word(0);
  }

  readInt(address: number): number {
    return this.peek(address, 4).view.getInt32(0, true);
  }

  write(address: number, bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length; done += CHUNK) {
      const part = bytes.length <= CHUNK ? bytes : bytes.subarray(done, done + CHUNK);
      transfer.bytes.set(part);
      this.#copy(SYS.process_vm_writev, address + done, part.length);
    }
  }

  /** Writes signed 64-bit words. */
  writeWords(address: number, ...words: readonly number[]): void {
    for (const [index, word] of words.entries()) transfer.setWord(8 * index, word);
    this.#copy(SYS.process_vm_writev, address, 8 * words.length);
  }

  writeInt(address: number, value: number): void {
    transfer.view.setInt32(0, value, true);
    this.#copy(SYS.process_vm_writev, address, 4);
  }

  /** Reads a C string. */
  readText(address: number): string {
    const parts: Buffer[] = [];
    for (let at = address; ; at += TEXT_STEP) {
      const { bytes } = this.peek(at, TEXT_STEP);
      let end = 0;
      while (end < TEXT_STEP && bytes[end] !== 0) end += 1;
      if (end < TEXT_STEP && at === address) return bytes.toString('utf8', 0, end);
      parts.push(Buffer.from(bytes.subarray(0, end)));
      if (end < TEXT_STEP) return Buffer.concat(parts).toString();
    }
  }

  #copy(call: number, address: number, length: number): number {
    vectors.setWord(iovec.iov_len.offset, length);
    vectors.setWord(iovec.sizeof + iovec.iov_base.offset, address);
    vectors.setWord(iovec.sizeof + iovec.iov_len.offset, length);
    const copied = syscall(call, this.#pid, vectors.address, 1, vectors.address + iovec.sizeof, 1);
    // A bad pointer or a dying process is the program's affair. Anything else, such as a refusal, is ours.
    return copied === -ERRNO.EFAULT || copied === -ERRNO.ESRCH ? 0 : check(copied, 'process_vm_readv or writev');
  }
}

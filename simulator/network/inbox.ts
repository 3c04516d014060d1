import { NativeBuffer, syscall } from '#simulator/tracer';
import { ERRNO, MSG_DONTWAIT, MSG_NOSIGNAL, SYS } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import type { Address } from './addresses.ts';

export type Datagram = Readonly<{ from: Address; to: Address; data: Buffer }>;

/** `wallNs`: when it arrived, on the clock of its host. */
export type Arrived = Datagram & Readonly<{ wallNs: number }>;

/** What Linux charges a datagram beside its data. */
const overheadBytes = 768;
const marks = new NativeBuffer(4096);

/**
 * The datagrams that wait in a socket. They stay in the supervisor, because the kernel's limit for a queue is a setting of the machine. The
 * program's unix socket only gets a byte for each, so that `poll` and `epoll` work.
 */
export class Inbox {
  /** The error that the program has not got yet; 0: none. */
  #error = 0;
  readonly #host: Host;
  /** The supervisor's half of the program's socket. */
  #half: number;
  readonly #waiting: Arrived[] = [];
  #bytes = 0;
  #marks = 0;

  constructor(host: Host, half: number) {
    this.#host = host;
    this.#half = half;
  }

  get next(): Arrived | undefined {
    return this.#waiting[0];
  }

  /** Drops it if more than `bytesMax` wait. Returns whether the socket is still open. */
  add(datagram: Datagram, bytesMax: number = Number.POSITIVE_INFINITY): boolean {
    if (!this.#mark()) return false;
    if (this.#bytes > bytesMax) return true;
    const { from, to, data } = datagram;
    this.#waiting.push({ from, to, data, wallNs: this.#host.clock.wallNs });
    this.#bytes += data.length + overheadBytes;
    return true;
  }

  fail(error: number): void {
    if (this.#mark()) this.#error = error;
  }

  /** Removes the next datagram. `copy`: the program's socket. */
  shift(copy: number): void {
    this.#bytes -= (this.#waiting.shift()?.data.length ?? 0) + overheadBytes;
    this.#unmark(copy);
  }

  /** A program gets each error once; 0: there is none. */
  takeError(copy: number): number {
    const error = this.#error;
    this.#error = 0;
    if (error !== 0) this.#unmark(copy);
    return error;
  }

  /** Call it when the program has closed the socket. */
  close(): void {
    syscall(SYS.close, this.#half);
    this.#half = -1;
  }

  #mark(): boolean {
    const result = syscall(SYS.sendto, this.#half, marks.address, 1, MSG_NOSIGNAL);
    if (result === 1) this.#marks += 1;
    this.#host.noteChange();
    return result === 1 || result === -ERRNO.EAGAIN;
  }

  /** One mark stays for as long as there is something to read. */
  #unmark(copy: number): void {
    const kept = this.#waiting.length > 0 || this.#error !== 0 ? 1 : 0;
    if (this.#marks <= kept) return;
    syscall(SYS.recvfrom, copy, marks.address, this.#marks - kept, MSG_DONTWAIT);
    this.#marks = kept;
  }
}

import { syscall } from '#simulator/tracer';
import { SYS } from '#simulator/tracer/constants';
import type { Socket } from '../network/socket.ts';
import { Descriptor } from './descriptor.ts';
import type { Process } from './process.ts';

/** Each copy counts against the supervisor's limit of open files. */
const keptMax = 64;

/**
 * Copies of a host's descriptors that outlast a call. An event loop would otherwise need a new copy of each descriptor in each round. A copy
 * keeps its file open, so it has to be forgotten before a program closes the descriptor, and when its process ends or starts a new program.
 */
export class KeptCopies {
  readonly #byProcess = new Map<Process, Map<number, Copy>>();
  #count = 0;

  /** The caller has to release the result. */
  take(process: Process, number: number): Copy {
    return this.#byProcess.get(process)?.get(number)?.hold() ?? new Copy(process, number);
  }

  /**
   * The kept files of a process that ends are closed in another order than the kernel's. So only those files are kept whose close wakes no
   * other program: simulated sockets, epoll descriptors and regular files.
   */
  keep(copy: Copy): void {
    if (copy.isKept || copy.own < 0) return;
    if (this.#count >= keptMax) this.forgetAll();
    const copies = this.#byProcess.get(copy.process) ?? new Map<number, Copy>();
    this.#byProcess.set(copy.process, copies.set(copy.number, copy.hold()));
    copy.isKept = true;
    this.#count += 1;
  }

  /** Processes may share their descriptors, so all of them forget the number. */
  forget(number: number): void {
    for (const copies of this.#byProcess.values()) {
      copies.get(number)?.release();
      if (copies.delete(number)) this.#count -= 1;
    }
  }

  forgetAll(): void {
    for (const copies of this.#byProcess.values()) for (const copy of copies.values()) copy.release();
    this.#byProcess.clear();
    this.#count = 0;
  }
}

/** A copy is closed when its last holder releases it. So a wait goes on although another thread has closed its descriptor, as on Linux. */
export class Copy {
  readonly process: Process;
  /** The program's descriptor. */
  readonly number: number;
  /** The supervisor's descriptor; negative: the program's is not open. */
  readonly own: number;
  isKept = false;
  #holders = 1;
  /** The status of a simulated socket never changes. */
  #known: Readonly<{ socket: Socket; descriptor: Descriptor }> | null = null;

  constructor(process: Process, number: number) {
    this.process = process;
    this.number = number;
    this.own = syscall(SYS.pidfd_getfd, process.pidfd, number, 0);
  }

  hold(): this {
    this.#holders += 1;
    return this;
  }

  release(): void {
    if (--this.#holders > 0 || this.own < 0) return;
    syscall(SYS.close, this.own);
    if (this.#known !== null) this.#known.socket.copies -= 1;
  }

  /** Null: the descriptor is not open. */
  inspect(): Descriptor | null {
    if (this.#known !== null) return this.#known.descriptor;
    if (this.own < 0) return null;
    const { world, streams } = this.process.host;
    const descriptor = new Descriptor(this.own);
    const socket = world.network.socketOf(descriptor);
    if (socket !== null) {
      this.#known = { socket, descriptor };
      socket.copies += 1;
    }
    if (socket !== null || descriptor.isFile) streams.copies.keep(this);
    return descriptor;
  }
}

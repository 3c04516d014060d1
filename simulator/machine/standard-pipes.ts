import { StringDecoder } from 'node:string_decoder';
import type { Rng } from '#foundation';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { ERRNO, F_SETFL, O_CLOEXEC, O_NONBLOCK, SYS } from '#simulator/tracer/constants';
import { US } from '../linux.ts';
import type { Host } from './host.ts';

/** The time until a program sees its input. Without it, operations would never overlap, and a loop of messages would stop the clock. */
const wakeNs = { min: 20 * US, max: 200 * US } as const;
const transfer = new NativeBuffer(65_536);

/** The standard input and output of one start of a node, as pipes to the controller. */
export class StandardPipes {
  /** The ends of the program. Close them when it has started. */
  readonly ofProgram: readonly [input: number, output: number];
  readonly #host: Host;
  readonly #rng: Rng;
  readonly #input: number;
  readonly #output: number;
  readonly #onOutput: (text: string) => void;
  readonly #decoder = new StringDecoder();
  /** The input that is on its way, and that which the pipe has not taken yet. */
  readonly #coming: Buffer[] = [];
  readonly #unwritten: Buffer[] = [];
  #isClosed = false;

  constructor(host: Host, onOutput: (text: string) => void) {
    const input = newPipe();
    const output = newPipe();
    this.#host = host;
    this.#rng = host.world.rng.fork(`input ${host.starts} of ${host.name}`);
    this.#onOutput = onOutput;
    this.ofProgram = [input.read, output.write];
    [this.#input, this.#output] = [input.write, output.read];
    for (const own of [this.#input, this.#output]) syscall(SYS.fcntl, own, F_SETFL, O_NONBLOCK);
  }

  write(text: string): void {
    const { agenda, trace, clients, chatter } = this.#host.world;
    const bytes = Buffer.from(text);
    trace.addPacket(clients, this.#host, 'DATA', bytes);
    chatter.notePacket(clients, this.#host, bytes.length);
    this.#coming.push(bytes);
    agenda.after(this.#rng.int(wakeNs.min, wakeNs.max), () => {
      this.#unwritten.push(this.#coming.shift() as Buffer);
      this.#host.noteChange();
    });
  }

  /** Moves bytes in both directions, as far as that takes no waiting. Returns whether any have moved. */
  exchange(): boolean {
    return !this.#isClosed && [this.#fill(), this.#drain()].includes(true);
  }

  /** Passes on the last output first. */
  close(): void {
    this.#drain();
    this.#isClosed = true;
    for (const own of [this.#input, this.#output]) syscall(SYS.close, own);
  }

  #fill(): boolean {
    let hasMoved = false;
    for (let [first] = this.#unwritten; first !== undefined; [first] = this.#unwritten) {
      const written = syscall(SYS.write, this.#input, transfer.address, first.copy(transfer.bytes));
      if (written === -ERRNO.EAGAIN) break;
      hasMoved = true;
      // After an error, the program has closed its input.
      if (written < 0 || written === first.length) this.#unwritten.shift();
      else this.#unwritten[0] = first.subarray(written);
    }
    return hasMoved;
  }

  /** One read empties a pipe of the usual size. */
  #drain(): boolean {
    const size = syscall(SYS.read, this.#output, transfer.address, transfer.bytes.length);
    if (size <= 0) return false;
    const { trace, clients } = this.#host.world;
    const bytes = transfer.bytes.subarray(0, size);
    trace.addPacket(this.#host, clients, 'DATA', bytes);
    this.#onOutput(this.#decoder.write(bytes));
    if (size === transfer.bytes.length) this.#drain();
    return true;
  }
}

export function newPipe(): Readonly<{ read: number; write: number }> {
  check(syscall(SYS.pipe2, transfer.address, O_CLOEXEC), 'pipe2');
  const [read = -1, write = -1] = new Int32Array(transfer.bytes.buffer, 0, 2);
  return { read, write };
}

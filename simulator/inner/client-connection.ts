import { NativeBuffer, syscall } from '#simulator/tracer';
import { AF_INET, MSG_NOSIGNAL, SHUT_WR, SYS } from '#simulator/tracer/constants';
import { ipOf, isLoopback } from '../network/addresses.ts';
import { Socket } from '../network/socket.ts';
import { intBytes, OPTION } from '../network/socket-options.ts';
import { Descriptor } from '../processes/descriptor.ts';
import { errorOfStream, mayFail, takeError } from '../system-calls/socket-errors.ts';
import type { InnerController } from './inner-controller.ts';

/** It holds more than a socket takes at once. */
const transfer = new NativeBuffer(2 ** 18);

/**
 * A TCP socket of the inner controller. It is a unix socket like that of any program, and its methods do what the handlers of the same system
 * calls do. A failure is a negated error number.
 */
export class ClientConnection {
  readonly descriptor: number;
  readonly #controller: InnerController;
  readonly #socket: Socket;
  /** As in `KnownStreams`. Only then does a write go past the kernel. */
  #isKnown = false;

  constructor(controller: InnerController) {
    const { clients } = controller.world;
    this.#controller = controller;
    this.#socket = new Socket(clients, AF_INET, null);
    this.descriptor = controller.outside(() => clients.sockets.open());
  }

  /** False: no port is free. */
  dial(host: string, port: number): boolean {
    const { network, clients: from } = this.#controller.world;
    const address = { ip: ipOf(host), port };
    // The report on such a connection names its thread.
    if (!isLoopback(address.ip) || !network.tcp.isKnown(port)) this.#controller.refuse(`the address ${host}:${port}`);
    const to = network.tcp.hostOfPort(port) ?? from;
    return this.#controller.outside(() => network.dial(this.#socket, this.descriptor, { from, to, address })) !== null;
  }

  /** The error of the handshake; 0: it has succeeded. */
  takeError(): number {
    return takeError(this.#socket, new Descriptor(this.descriptor));
  }

  read(buffer: Buffer): number {
    this.#isKnown = true;
    const size = -this.#error('in') || syscall(SYS.read, this.descriptor, transfer.address, buffer.length);
    if (size > 0) transfer.bytes.copy(buffer, 0, 0, size);
    return size;
  }

  write(bytes: Buffer): number {
    return this.#controller.outside(() => {
      const { end } = this.#socket;
      const isDirect = this.#isKnown && !mayFail(this.#socket);
      const error = this.#error('out');
      if (error !== 0) return -error;
      this.#isKnown = true;
      end?.noteWrite(null);
      if (!isDirect || end?.hasRoomFor(bytes.length) !== true)
        return syscall(SYS.sendto, this.descriptor, transfer.address, bytes.copy(transfer.bytes), MSG_NOSIGNAL);
      end.hand(Buffer.from(bytes));
      return bytes.length;
    });
  }

  /** The other values are those of libuv. */
  keepAlive(seconds: number): void {
    const { options, end } = this.#socket;
    options.set(OPTION.SO_KEEPALIVE, intBytes(1));
    options.set(OPTION.TCP_KEEPIDLE, intBytes(seconds));
    options.set(OPTION.TCP_KEEPINTVL, intBytes(1));
    options.set(OPTION.TCP_KEEPCNT, intBytes(10));
    end?.timeouts.review();
  }

  shutDown(): void {
    syscall(SYS.shutdown, this.descriptor, SHUT_WR);
  }

  #error(direction: 'in' | 'out'): number {
    return mayFail(this.#socket) ? errorOfStream(this.#socket, new Descriptor(this.descriptor), direction) : 0;
  }
}

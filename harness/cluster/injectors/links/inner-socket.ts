import { Duplex } from 'node:stream';
import type { InnerLine, LineListener } from '#interfaces';

/**
 * The proxy's end of a connection from a client in the same process. It behaves like an accepted socket, but saves two of the three trips
 * through the kernel that the bytes of an operation would make.
 */
export class InnerSocket extends Duplex {
  readonly connecting = false;
  /** The client's end. */
  readonly line: InnerLine;
  /** Null: the client has closed its end. */
  #listener: LineListener | null;

  constructor(listener: LineListener) {
    super({ allowHalfOpen: true });
    this.#listener = listener;
    this.line = {
      write: (bytes) => void this.push(bytes),
      unreadBytes: () => this.readableLength,
      close: () => {
        if (this.#listener !== null) this.push(null);
        this.#listener = null;
      },
    };
    this.pause();
  }

  resetAndDestroy(): this {
    return this.destroy();
  }

  override _read(): void {}

  override _write(bytes: Buffer, _encoding: string, done: (error?: Error) => void): void {
    if (this.#listener === null) return done(systemError('write', 'EPIPE'));
    this.#listener.onBytes(bytes);
    done();
  }

  override _final(done: () => void): void {
    this.#listener?.onBytes(null);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    // As from a socket, the client hears of it in a later turn of the event loop.
    setImmediate(() => this.#listener?.onError(systemError('read', 'ECONNRESET')));
    done(error);
  }
}

function systemError(call: string, code: string): Error {
  return Object.assign(new Error(`${call} ${code}`), { code, syscall: call });
}

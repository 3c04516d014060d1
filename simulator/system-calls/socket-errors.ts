/** The errors of TCP sockets. The kernel has only a unix socket, and would show a reset or a timeout as an orderly end. */

import { ERRNO, SO_ERROR } from '#simulator/tracer/constants';
import type { Socket } from '../network/socket.ts';
import { kernelOption } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';

/** Whether `answerError` may have something to say. */
export function mayFail(socket: Socket | null): boolean {
  return socket !== null && socket.inbox === null && (isUnconnected(socket) || socket.end?.error !== 0);
}

/** Lets a read or write of a stream fail if it would on Linux. Returns whether it has. */
export function answerError(thread: Thread, stream: Descriptor, direction: 'in' | 'out'): boolean {
  const socket = thread.world.network.socketOf(stream);
  const error = socket === null ? 0 : errorOfStream(socket, stream, direction);
  if (error !== 0) thread.answer(-error);
  return error !== 0;
}

/** Takes the error of the next read or write; 0: the kernel runs the call. Data that has arrived is read first. */
export function errorOfStream(socket: Socket, stream: Descriptor, direction: 'in' | 'out'): number {
  if (!mayFail(socket) || (direction === 'in' && stream.unreadBytes > 0)) return 0;
  // After a FIN and a reset, reads end in order. A write gets its EPIPE from the kernel, with the signal.
  if (socket.end?.error === ERRNO.EPIPE) {
    if (direction === 'out') takeError(socket, stream);
    else clearKernelError(stream);
    return 0;
  }
  return takeError(socket, stream) || (direction === 'in' ? ERRNO.ENOTCONN : ERRNO.EPIPE);
}

/** A program gets each error once; 0: there is none. */
export function takeError({ end }: Socket, stream: Descriptor): number {
  if (end === null || end.error === 0) return 0;
  const { error } = end;
  end.error = 0;
  clearKernelError(stream);
  return error;
}

/** The unix socket has an error of its own if its other half was closed with unread data. */
function clearKernelError({ copy }: Descriptor): void {
  kernelOption(copy, SO_ERROR, 4);
}

function isUnconnected({ end, hasResult }: Socket): boolean {
  return end === null || (hasResult && !end.isEstablished);
}

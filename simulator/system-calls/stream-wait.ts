import { NativeBuffer, syscall } from '#simulator/tracer';
import { CALL, ERROR, MS, POLL, SECOND, US } from '../linux.ts';
import { OPTION } from '../network/socket-options.ts';
import { SOL_SOCKET } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread, Wait } from '../processes/thread.ts';
import { runInKernel } from './handlers.ts';

const timeLimits = { in: OPTION.RECEIVE_TIMEOUT, out: OPTION.SEND_TIMEOUT } as const;
/** The kernel rounds a limit up to its ticks, which differ between machines. This is a multiple of each. */
const tickNs = 20 * MS;
const kernelLimit = new NativeBuffer(20);

/** The wait of a blocking call until a stream can be read or written, with the time limit of its socket. */
export function streamWait(thread: Thread, stream: Descriptor, direction: 'in' | 'out', onReady?: () => void): Wait {
  const watched = [{ descriptor: stream.copy, events: direction === 'in' ? POLL.IN : POLL.OUT }];
  const limitNs = stream.isSocket ? limitOf(thread, stream, timeLimits[direction]) : 0;
  return {
    watched,
    isReady: () => thread.host.watchers.isReady(watched),
    onReady: onReady ?? runInKernel,
    deadline: limitNs === 0 ? null : thread.host.clock.after(limitNs),
    onTimeout: () => thread.answer(-ERROR.EAGAIN),
    // The kernel sees the signal, and returns an error or restarts the call as the handler asks.
    onSignal: runInKernel,
  };
}

/** 0: none. */
function limitOf({ world }: Thread, socket: Descriptor, option: string): number {
  const nsOf = (limit: Buffer): number =>
    Number(limit.readBigInt64LE(0)) * SECOND + Number(limit.readBigInt64LE(8)) * US;
  const own = world.network.socketOf(socket)?.options.bytes(option) ?? null;
  if (own !== null) return nsOf(own);
  const { bytes, address } = kernelLimit;
  bytes.fill(0).writeInt32LE(16, 16);
  syscall(CALL.getsockopt, socket.copy, SOL_SOCKET, Number(option.split('/')[1]), address, address + 16);
  return Math.ceil(nsOf(bytes) / tickNs) * tickNs;
}

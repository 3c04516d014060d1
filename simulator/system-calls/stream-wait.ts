import { ERRNO, POLLIN, POLLOUT } from '#simulator/tracer/constants';
import { timeval } from '#simulator/tracer/structures';
import { MS, SECOND, US } from '../linux.ts';
import { OPTION } from '../network/socket-options.ts';
import { kernelOption } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread, Wait } from '../processes/thread.ts';
import { runInKernel } from './handlers.ts';

const timeLimits = { in: OPTION.SO_RCVTIMEO, out: OPTION.SO_SNDTIMEO } as const;
/** The kernel rounds a limit up to its ticks, which differ between machines. This is a multiple of each. */
const tickNs = 20 * MS;

/** The wait of a blocking call until a stream can be read or written, with the time limit of its socket. */
export function streamWait(thread: Thread, stream: Descriptor, direction: 'in' | 'out', onReady?: () => void): Wait {
  const watched = [{ descriptor: stream.copy, events: direction === 'in' ? POLLIN : POLLOUT }];
  const limitNs = stream.isSocket ? limitOf(thread, stream, timeLimits[direction]) : 0;
  return {
    watched,
    isReady: () => thread.host.watchers.isReady(watched),
    onReady: onReady ?? runInKernel,
    deadline: limitNs === 0 ? null : thread.host.clock.after(limitNs),
    onTimeout: () => thread.answer(-ERRNO.EAGAIN),
    // The kernel sees the signal, and returns an error or restarts the call as the handler asks.
    onSignal: runInKernel,
  };
}

/** 0: none. */
function limitOf({ world }: Thread, socket: Descriptor, option: string): number {
  const nsOf = (limit: Buffer): number => timeval.tv_sec.get(limit) * SECOND + timeval.tv_usec.get(limit) * US;
  const own = world.network.socketOf(socket)?.options.bytes(option) ?? null;
  if (own !== null) return nsOf(own);
  const real = kernelOption(socket.copy, Number(option.split('/')[1]), timeval.sizeof);
  return real === null ? 0 : Math.ceil(nsOf(real) / tickNs) * tickNs;
}

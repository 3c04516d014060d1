import { ERROR, POLL, pollNow, SECOND, US } from '../linux.ts';
import { OPTION } from '../network/socket-options.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread, Wait } from '../processes/thread.ts';
import { runInKernel } from './handlers.ts';

const timeLimits = { in: OPTION.RECEIVE_TIMEOUT, out: OPTION.SEND_TIMEOUT } as const;

/** The wait of a blocking call until a stream can be read or written, with the time limit of its socket. */
export function streamWait(thread: Thread, stream: Descriptor, direction: 'in' | 'out', onReady?: () => void): Wait {
  const watched = [{ descriptor: stream.copy, events: direction === 'in' ? POLL.IN : POLL.OUT }];
  const limit = thread.world.network.socketOf(stream)?.options.bytes(timeLimits[direction]);
  const limitNs =
    limit?.length === 16 ? Number(limit.readBigInt64LE(0)) * SECOND + Number(limit.readBigInt64LE(8)) * US : 0;
  return {
    watched,
    isReady: () => pollNow(watched) > 0,
    onReady: onReady ?? runInKernel,
    deadline: limitNs === 0 ? null : thread.host.clock.after(limitNs),
    onTimeout: () => thread.answer(-ERROR.EAGAIN),
    // The kernel sees the signal, and returns an error or restarts the call as the handler asks.
    onSignal: runInKernel,
  };
}

/** Reading. A read of a file is quiet; one of a stream counts, and may wait. */
import { controlDescriptor } from '../ask.ts';
import { MESSAGE, POLL, pollNow } from '../linux.ts';
import type { Thread } from '../thread.ts';
import { countCall } from './count-call.ts';
import type { Handlers } from './handlers.ts';
import { giveRandomBytes } from './machine.ts';
import { answerError, mayFail } from './socket-errors.ts';
import { streamWait } from './stream-wait.ts';

/** MSG_WAITALL waits for at most so much, which fits in the buffer of a socket. */
const waitAllBytesMax = 65_536;

export const readCalls: Handlers = {
  read: (thread) => {
    if (thread.int(0) === controlDescriptor && thread.process.isController) thread.world.control.giveAnswer(thread);
    else if (thread.argument(2) > 0) read(thread, 0);
  },
  readv: (thread) => read(thread, 0),
  recvfrom: (thread) => {
    if (thread.argument(4) !== 0) hideSender(thread, thread.argument(5));
    read(thread, thread.int(3));
  },
  recvmsg: (thread) => {
    if (thread.memory.readWord(thread.argument(1)) !== 0) hideSender(thread, thread.argument(1) + 8);
    read(thread, thread.int(2));
  },
};

/** TCP names no sender, but the kernel would name the supervisor's unix socket. `sizeAt`: where the size of the address is. */
function hideSender(thread: Thread, sizeAt: number): void {
  if (thread.world.network.socketOf(thread.inspect(thread.int(0)))?.isDatagram !== false) return;
  thread.afterCall = () => thread.memory.writeInt(sizeAt, 0);
}

function read(thread: Thread, flags: number): void {
  const { streams } = thread.host;
  const known = streams.of(thread);
  if (known !== undefined && !mayFail(known.socket)) return countRead(thread);
  const stream = thread.inspect(thread.int(0));
  if (stream?.isRandom === true) {
    if (thread.callName !== 'read')
      throw thread.refusal(`reads random bytes with ${thread.callName}, which is not simulated`);
    return giveRandomBytes(thread, thread.argument(1), thread.argument(2));
  }
  if (stream === null || !stream.isStream) return;
  countRead(thread);
  const { blocks } = stream;
  if (!blocks) streams.add(thread, thread.world.network.socketOf(stream));
  if (answerError(thread, stream, 'in') || (flags & MESSAGE.DONT_WAIT) !== 0 || !blocks) return;
  const wait = streamWait(thread, stream, 'in', () => void answerError(thread, stream, 'in'));
  if ((flags & MESSAGE.WAIT_ALL) === 0) return thread.waitUntil(wait);
  const wanted = thread.argument(2);
  if (thread.callName !== 'recvfrom' || wanted > waitAllBytesMax)
    throw thread.refusal('uses MSG_WAITALL in a way that is not simulated');
  const hasEnded = (): boolean => pollNow([{ descriptor: stream.copy, events: POLL.READ_HANG_UP }]) > 0;
  thread.waitUntil({ ...wait, isReady: () => stream.unreadBytes >= wanted || hasEnded() });
}

function countRead(thread: Thread): void {
  countCall(thread);
  thread.busyness += 1;
}

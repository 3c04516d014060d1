/** Writing. The kernel must never block, because the thread has the turn. So the supervisor makes a large blocking write itself. */
import { NativeBuffer, syscall } from '#simulator/tracer';
import { controlDescriptor } from '../ask.ts';
import type { Descriptor } from '../descriptor.ts';
import { CALL, MESSAGE } from '../linux.ts';
import type { Socket } from '../network/network.ts';
import type { Thread } from '../thread.ts';
import { lengthOf, type Span, spansOf } from './buffers.ts';
import { writeFile } from './file-writes.ts';
import type { Handler, Handlers } from './handlers.ts';
import { answerError, mayFail } from './socket-errors.ts';
import { checkUnixAddress, refuseDatagrams } from './sockets.ts';
import { streamWait } from './stream-wait.ts';

/** A pipe or socket that is writable takes so much at once. */
const sureBytes = 4096;
/** In a `struct msghdr`. */
const controlSizeAt = 40;
const transfer = new NativeBuffer(65_536);

type Form = Parameters<typeof spansOf>[1];

export const writeCalls: Handlers = {
  write: (thread) => {
    if (thread.int(0) === controlDescriptor && thread.process.isController) thread.world.control.takeRequest(thread);
    else write(thread, 'plain', 0, null);
  },
  writev: (thread) => write(thread, 'vector', 0, null),
  pwrite64: atOffset('plain'),
  pwritev: atOffset('vector'),
  sendto: (thread) => {
    if (thread.argument(4) !== 0) checkUnixAddress(thread, thread.argument(4), thread.int(5));
    write(thread, 'plain', thread.int(3), null);
  },
  sendmsg: (thread) => {
    const header = thread.memory.peek(thread.argument(1), 12);
    if (header.word(0) !== 0) checkUnixAddress(thread, header.word(0), header.view.getInt32(8, true));
    write(thread, 'message', thread.int(2), null);
  },
  sendfile: (thread) => {
    const [target, length] = [thread.inspect(thread.int(0)), thread.argument(3)];
    if (target?.isFile === true) writeFile(thread, target, null, length);
    if (target === null || answerError(thread, target, 'out') || !target.blocks) return;
    thread.waitUntil(streamWait(thread, target, 'out', () => thread.execute({ 3: Math.min(length, sureBytes) })));
  },
};

function atOffset(form: Form): Handler {
  return (thread) => write(thread, form, 0, thread.argument(3));
}

function write(thread: Thread, form: Form, flags: number, offset: number | null): void {
  const { rules, streams } = thread.host;
  rules.apply(thread, () => {
    const known = offset === null ? streams.of(thread) : undefined;
    if (known !== undefined && !mayFail(known.socket)) return sendDirectly(thread, known.socket, form);
    const target = thread.inspect(thread.int(0));
    if (target === null) return;
    if (target.isFile) return writeFile(thread, target, offset, lengthOf(spansOf(thread, form)));
    const socket = thread.world.network.socketOf(target);
    refuseDatagrams(thread, socket);
    if (!target.isStream || answerError(thread, target, 'out')) return;
    socket?.end?.noteWrite();
    if (!target.blocks) return streams.add(thread, socket);
    if ((flags & MESSAGE.DONT_WAIT) !== 0) return;
    const spans = spansOf(thread, form);
    if (lengthOf(spans) <= sureBytes || target.hasDatagrams)
      return thread.waitUntil(streamWait(thread, target, 'out', () => void answerError(thread, target, 'out')));
    if (form === 'message' && thread.memory.readWord(thread.argument(1) + controlSizeAt) !== 0) {
      // Only the program itself can pass its descriptors. It may get a short write.
      return thread.waitUntil(
        streamWait(thread, target, 'out', () => thread.execute({ 2: flags | MESSAGE.DONT_WAIT })),
      );
    }
    writeInParts(thread, target, spans);
  });
}

/** A small write to a connection needs no kernel. */
function sendDirectly(thread: Thread, socket: Socket | null, form: Form): void {
  refuseDatagrams(thread, socket);
  const end = socket?.end ?? null;
  if (end === null) return;
  end.noteWrite();
  const spans = spansOf(thread, form);
  const size = lengthOf(spans);
  if (!end.hasRoomFor(size)) return;
  for (const { address, length } of spans) end.hand(thread.memory.read(address, length));
  thread.answer(size);
}

function writeInParts(thread: Thread, target: Descriptor, spans: readonly Span[]): void {
  const bytes = Buffer.concat(spans.map(({ address, length }) => thread.memory.read(address, length)));
  let done = 0;
  // Before the first byte, the kernel's own call gives the right error or signal.
  const finish = (): void => (done === 0 ? void answerError(thread, target, 'out') : thread.answer(done));
  const wait = streamWait(thread, target, 'out', finish);
  const writeMore = (): boolean => {
    while (done < bytes.length) {
      if (wait.isReady?.() !== true) return false;
      const size = bytes.copy(transfer.bytes, 0, done, target.isSocket ? bytes.length : done + sureBytes);
      const written = target.isSocket
        ? syscall(CALL.sendto, target.copy, transfer.address, size, MESSAGE.DONT_WAIT | MESSAGE.NO_SIGNAL)
        : syscall(CALL.write, target.copy, transfer.address, size);
      if (written < 0) break;
      done += written;
      thread.host.hasNews = true;
    }
    return true;
  };
  const onTimeout = (): void => (done === 0 ? wait.onTimeout?.() : finish());
  thread.waitUntil({ ...wait, isReady: writeMore, onTimeout, onSignal: finish });
}

/** Writing. The kernel must never block, because the thread has the turn. So the supervisor makes a large blocking write itself. */
import { type Arguments, lengthOf, NativeBuffer, type Span, spansOf, syscall } from '#simulator/tracer';
import { controlDescriptor } from '../control/ask.ts';
import { CALL, MESSAGE } from '../linux.ts';
import type { Socket } from '../network/network.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { writeFile } from './file-writes.ts';
import { type Handlers, handlers } from './handlers.ts';
import { answerError, mayFail } from './socket-errors.ts';
import { checkUnixAddress, refuseDatagrams } from './sockets.ts';
import { streamWait } from './stream-wait.ts';

/** A pipe or socket that is writable takes so much at once. */
const sureBytes = 4096;
/** In a `struct msghdr`. */
const controlSizeAt = 40;
const transfer = new NativeBuffer(65_536);

export const writeCalls: Handlers = handlers({
  write: (thread, args) => {
    const { control } = thread.world;
    if (args.descriptor === controlDescriptor && thread.process.isController) control.takeRequest(thread, args);
    else write(thread, args);
  },
  'writev pwrite64 pwritev': write,
  sendto: (thread, args) => {
    if (args.addressAt !== 0) checkUnixAddress(thread, args.addressAt, args.addressSize);
    write(thread, args);
  },
  sendmsg: (thread, args) => {
    const header = thread.memory.peek(args.messageAt, 12);
    if (header.word(0) !== 0) checkUnixAddress(thread, header.word(0), header.view.getInt32(8, true));
    write(thread, args);
  },
  sendfile: (thread, { descriptor, size }) => {
    const target = thread.inspect(descriptor);
    if (target?.isFile === true) writeFile(thread, target, null, size);
    if (target === null || answerError(thread, target, 'out') || !target.blocks) return;
    thread.waitUntil(streamWait(thread, target, 'out', () => thread.execute({ size: Math.min(size, sureBytes) })));
  },
});

function write(thread: Thread, args: Arguments<'write writev pwrite64 pwritev sendto sendmsg'>): void {
  const { descriptor, offset = null, flags = 0, messageAt } = args;
  const { rules, streams } = thread.host;
  rules.apply(thread, () => {
    const known = offset === null ? streams.of(thread.process, descriptor) : undefined;
    if (known !== undefined && !mayFail(known.socket)) return sendDirectly(thread, known.socket);
    const target = thread.inspect(descriptor);
    if (target === null) return;
    if (target.isFile) return writeFile(thread, target, offset, lengthOf(spansOf(thread.memory, args)));
    const socket = thread.world.network.socketOf(target);
    refuseDatagrams(thread, socket);
    if (!target.isStream || answerError(thread, target, 'out')) return;
    socket?.end?.noteWrite();
    if (!target.blocks) return streams.add(thread.process, descriptor, socket);
    if ((flags & MESSAGE.DONT_WAIT) !== 0) return;
    const spans = spansOf(thread.memory, args);
    const whenWritable = (go: () => void): void => thread.waitUntil(streamWait(thread, target, 'out', go));
    if (lengthOf(spans) <= sureBytes || target.hasDatagrams) whenWritable(() => answerError(thread, target, 'out'));
    else if (messageAt !== undefined && thread.memory.readWord(messageAt + controlSizeAt) !== 0) {
      // Only the program itself can pass its descriptors. It may get a short write.
      whenWritable(() => thread.execute({ flags: flags | MESSAGE.DONT_WAIT }));
    } else writeInParts(thread, target, spans);
  });
}

/** A small write to a connection needs no kernel. */
function sendDirectly(thread: Thread, socket: Socket | null): void {
  refuseDatagrams(thread, socket);
  const end = socket?.end ?? null;
  if (end === null) return;
  end.noteWrite();
  const spans = spansOf(thread.memory, thread.args);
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

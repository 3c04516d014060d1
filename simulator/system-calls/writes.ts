/** Writing. The kernel must never block, because the thread has the turn. So the supervisor makes a large blocking write itself. */
import { type Arguments, lengthOf, NativeBuffer, type Span, spansOf, syscall } from '#simulator/tracer';
import {
  ERRNO,
  MSG_DONTWAIT,
  MSG_FASTOPEN,
  MSG_NOSIGNAL,
  MSG_OOB,
  SPLICE_F_NONBLOCK,
  SYS,
} from '#simulator/tracer/constants';
import { msghdr } from '#simulator/tracer/structures';
import { controlDescriptor } from '../control/ask.ts';
import type { Socket } from '../network/socket.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { datagramSocket, sendDatagrams } from './datagram-calls.ts';
import { writeFile } from './file-writes.ts';
import { answerMissing, type Handlers, handlers } from './handlers.ts';
import { answerError, mayFail } from './socket-errors.ts';
import { checkUnixAddress } from './sockets.ts';
import { streamWait } from './stream-wait.ts';

/** A pipe or socket that is writable takes so much at once. */
const sureBytes = 4096;
const transfer = new NativeBuffer(65_536);

export const writeCalls: Handlers = handlers({
  write: (thread, args) => {
    const { control } = thread.world;
    if (args.descriptor === controlDescriptor && thread.process.isController) control.takeRequest(thread, args);
    else write(thread, args);
  },
  'pwrite64 writev pwritev': write,
  sendto: (thread, args) => {
    if (args.addressAt !== 0) checkUnixAddress(thread, args.addressAt, args.addressSize);
    write(thread, args);
  },
  sendmsg: (thread, args) => {
    const header = thread.memory.peek(args.messageAt, msghdr.msg_iov.offset).bytes;
    const addressAt = msghdr.msg_name.get(header);
    if (addressAt !== 0) checkUnixAddress(thread, addressAt, msghdr.msg_namelen.get(header));
    write(thread, args);
  },
  sendmmsg: (thread, { descriptor }) => {
    const datagrams = datagramSocket(thread, thread.inspect(descriptor));
    if (datagrams !== null) sendDatagrams(thread, datagrams);
    else answerMissing(thread, 'sendmmsg on a TCP or unix socket', 'ENOSYS');
  },
  splice,
  sendfile: (thread, { descriptor, size }) => {
    const target = thread.inspect(descriptor);
    if (datagramSocket(thread, target) !== null) return answerMissing(thread, 'sendfile with UDP', 'EINVAL');
    if (target?.isFile === true) writeFile(thread, target, { offset: null, length: size });
    const end = thread.world.network.socketOf(target)?.end;
    if (end) thread.world.inspector?.atSend(thread, end);
    if (target === null || answerError(thread, target, 'out') || !target.blocks) return;
    thread.waitUntil(streamWait(thread, target, 'out', () => thread.execute({ size: Math.min(size, sureBytes) })));
  },
});

/** One side is a pipe. The call waits for its source, and then for its target. */
function splice(thread: Thread, args: Arguments<'splice'>): void {
  const source = thread.inspect(args.source);
  const target = thread.inspect(args.descriptor);
  if (source === null || target === null || args.size === 0) return;
  if ([source, target].some((one) => one.isRandom || datagramSocket(thread, one) !== null))
    return answerMissing(thread, 'splice with UDP or random bytes', 'EINVAL');
  const mayWait =
    (args.flags & SPLICE_F_NONBLOCK) === 0 &&
    [source, target].every((one) => one.isSocket || !one.isStream || one.blocks);
  const whenReady = (side: Descriptor, direction: 'in' | 'out', go: () => void): void => {
    const proceed = (): void => (answerError(thread, side, direction) ? undefined : go());
    if (answerError(thread, side, direction)) return;
    if (side.blocks && (mayWait || side.isSocket)) thread.waitUntil(streamWait(thread, side, direction, proceed));
    else go();
  };
  const move = (): void => {
    if (target.isFile && source.unreadBytes > 0) {
      const offset = args.offsetAt === 0 ? null : thread.memory.readWord(args.offsetAt);
      return writeFile(thread, target, { offset, length: Math.min(args.size, source.unreadBytes) });
    }
    const size = target.isSocket && target.blocks ? Math.min(args.size, sureBytes) : args.size;
    thread.execute({ size, flags: args.flags | SPLICE_F_NONBLOCK });
  };
  whenReady(source, 'in', () => whenReady(target, 'out', move));
}

function write(thread: Thread, args: Arguments<'write writev pwrite64 pwritev sendto sendmsg'>): void {
  const { descriptor, offset = null, flags = 0, messageAt } = args;
  const { rules, streams } = thread.host;
  rules.apply(thread, () => {
    const known = offset === null ? streams.of(thread.process, descriptor) : undefined;
    const special = flags & (MSG_OOB | MSG_FASTOPEN);
    if (known !== undefined && !mayFail(known.socket) && special === 0) return sendDirectly(thread, known.socket);
    const target = thread.inspect(descriptor);
    if (target === null) return;
    if (target.isFile) return writeFile(thread, target, { offset, length: lengthOf(spansOf(thread.memory, args)) });
    const socket = thread.world.network.socketOf(target);
    if (socket !== null && special === MSG_OOB) throw thread.refusal('sends urgent data, which is not simulated');
    if (socket !== null && special !== 0) return answerMissing(thread, 'MSG_FASTOPEN', 'EOPNOTSUPP');
    const datagrams = datagramSocket(thread, target);
    if (datagrams !== null) return offset === null ? sendDatagrams(thread, datagrams) : thread.answer(-ERRNO.ESPIPE);
    if (!target.isStream || answerError(thread, target, 'out')) return;
    socket?.end?.noteWrite(thread);
    if (!target.blocks) return streams.add(thread.process, descriptor, socket);
    if ((flags & MSG_DONTWAIT) !== 0) return;
    const spans = spansOf(thread.memory, args);
    const whenWritable = (go: () => void): void => thread.waitUntil(streamWait(thread, target, 'out', go));
    if (lengthOf(spans) <= sureBytes || target.hasDatagrams) whenWritable(() => answerError(thread, target, 'out'));
    else if (messageAt !== undefined && thread.memory.get(msghdr.msg_controllen, messageAt) !== 0) {
      // Only the program itself can pass its descriptors. It may get a short write.
      whenWritable(() => thread.execute({ flags: flags | MSG_DONTWAIT }));
    } else writeInParts(thread, target, spans);
  });
}

/** A small write to a connection needs no kernel. */
function sendDirectly(thread: Thread, socket: Socket | null): void {
  const end = socket?.end ?? null;
  if (end === null) return;
  end.noteWrite(thread);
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
        ? syscall(SYS.sendto, target.copy, transfer.address, size, MSG_DONTWAIT | MSG_NOSIGNAL)
        : syscall(SYS.write, target.copy, transfer.address, size);
      if (written < 0) break;
      done += written;
      thread.host.noteChange();
    }
    return true;
  };
  const onTimeout = (): void => (done === 0 ? wait.onTimeout?.() : finish());
  thread.waitUntil({ ...wait, isReady: writeMore, onTimeout, onSignal: finish });
}

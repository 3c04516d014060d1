import type { AnyArguments } from './call-arguments.ts';
import { UIO_MAXIOV } from './constants.ts';
import type { RemoteMemory } from './memory.ts';
import { iovec, msghdr } from './structures.ts';

/** A `struct iovec`. */
export type Span = Readonly<{ address: number; length: number }>;

/** The buffers of a read or write, whichever of the three forms its arguments have. */
export function spansOf(memory: RemoteMemory, args: AnyArguments): readonly Span[] {
  const { bufferAt = 0, size = 0, spansAt, spanCount = 0, messageAt } = args;
  if (spansAt !== undefined) return readSpans(memory, spansAt, spanCount);
  if (messageAt === undefined) return [{ address: bufferAt, length: size }];
  const header = memory.peek(messageAt, msghdr.msg_control.offset);
  return readSpans(memory, header.word(msghdr.msg_iov.offset), header.word(msghdr.msg_iovlen.offset));
}

export function lengthOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { length }) => sum + length, 0);
}

function readSpans(memory: RemoteMemory, address: number, wanted: number): readonly Span[] {
  const count = Math.max(0, Math.min(wanted, UIO_MAXIOV));
  const list = memory.peek(address, iovec.sizeof * count);
  return Array.from({ length: count }, (_, at) => ({
    address: list.word(iovec.sizeof * at + iovec.iov_base.offset),
    length: list.word(iovec.sizeof * at + iovec.iov_len.offset),
  }));
}

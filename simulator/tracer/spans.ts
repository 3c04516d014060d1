import type { AnyArguments } from './call-arguments.ts';
import type { RemoteMemory } from './memory.ts';

/** A `struct iovec`. */
export type Span = Readonly<{ address: number; length: number }>;

const spansMax = 1024;
const messageHeader = { spans: 16, count: 24, size: 32 } as const;

/** The buffers of a read or write, whichever of the three forms its arguments have. */
export function spansOf(memory: RemoteMemory, args: AnyArguments): readonly Span[] {
  const { bufferAt = 0, size = 0, spansAt, spanCount = 0, messageAt } = args;
  if (spansAt !== undefined) return readSpans(memory, spansAt, spanCount);
  if (messageAt === undefined) return [{ address: bufferAt, length: size }];
  const header = memory.peek(messageAt, messageHeader.size);
  return readSpans(memory, header.word(messageHeader.spans), header.word(messageHeader.count));
}

export function lengthOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { length }) => sum + length, 0);
}

function readSpans(memory: RemoteMemory, address: number, wanted: number): readonly Span[] {
  const count = Math.max(0, Math.min(wanted, spansMax));
  const list = memory.peek(address, 16 * count);
  return Array.from({ length: count }, (_, at) => ({ address: list.word(16 * at), length: list.word(16 * at + 8) }));
}

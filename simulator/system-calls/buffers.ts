import type { Thread } from '../thread.ts';

/** A `struct iovec`. */
export type Span = Readonly<{ address: number; length: number }>;

const spansMax = 1024;
const messageHeader = { spans: 16, count: 24, size: 32 } as const;

/** The buffers of a read or write, whichever of the three forms its arguments have. */
export function spansOf(thread: Thread, form: 'plain' | 'vector' | 'message'): readonly Span[] {
  const [first, second] = [thread.argument(1), thread.argument(2)];
  if (form === 'plain') return [{ address: first, length: second }];
  if (form === 'vector') return spansAt(thread, first, second);
  const header = thread.memory.peek(first, messageHeader.size);
  return spansAt(thread, header.word(messageHeader.spans), header.word(messageHeader.count));
}

export function lengthOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { length }) => sum + length, 0);
}

function spansAt({ memory }: Thread, address: number, wanted: number): readonly Span[] {
  const count = Math.max(0, Math.min(wanted, spansMax));
  const list = memory.peek(address, 16 * count);
  return Array.from({ length: count }, (_, at) => ({ address: list.word(16 * at), length: list.word(16 * at + 8) }));
}

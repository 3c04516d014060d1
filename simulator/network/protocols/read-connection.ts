import { counted } from '#foundation';
import { postgres } from './postgres.ts';
import type { Frame, FrameReader } from './protocol.ts';
import { redis } from './redis.ts';

/** What one end of a connection wrote at once. The client is the end that has dialled. */
export type ConnectionWrite = Readonly<{ isOfClient: boolean; data: Buffer }>;

/** The requests or answers in a write, such as `SADD orders 271` or `INSERT 0 1`. They have no passwords. */
export type ReadWrite = Readonly<{ protocol: string; texts: readonly string[] }>;

const protocols = [redis, postgres];

/** Reads all writes of a connection of Redis or PostgreSQL. It leaves out those that are not surely of such a protocol. Pure. */
export function readConnection<Write extends ConnectionWrite>(writes: readonly Write[]): ReadonlyMap<Write, ReadWrite> {
  const [first] = writes;
  const answer = writes.find(({ isOfClient }) => !isOfClient)?.data ?? Buffer.alloc(0);
  const protocol = first?.isOfClient === true ? protocols.find((one) => one.isOpenedBy(first.data, answer)) : undefined;
  if (protocol === undefined) return new Map();
  const { client = [], server = [] } = Object.groupBy(writes, ({ isOfClient }) => (isOfClient ? 'client' : 'server'));
  const read = [...readDirection(client, protocol.clientReader()), ...readDirection(server, protocol.serverReader())];
  return new Map(read.map(([write, texts]) => [write, { protocol: protocol.name, texts }]));
}

/** A write may have several frames, and a frame may reach over several writes. Reading ends at the first bytes that are no frame. */
function* readDirection<Write extends ConnectionWrite>(
  writes: readonly Write[],
  frameAt: FrameReader,
): Generator<readonly [Write, readonly string[]]> {
  const stream = Buffer.concat(writes.map(({ data }) => data));
  let [readTo, writtenTo] = [0, 0];
  let open: Readonly<{ frame: Frame; start: number }> | null = null;
  for (const write of writes) {
    const from = writtenTo;
    writtenTo += write.data.length;
    const frames: Frame[] = open === null ? [] : [partOf(open.frame, open.start, [from, writtenTo])];
    while (readTo < writtenTo) {
      const frame = frameAt(stream, readTo);
      if (frame === null) break;
      frames.push(partOf(frame, readTo, [from, writtenTo]));
      [open, readTo] = [{ frame, start: readTo }, frame.end];
    }
    if (readTo <= writtenTo) open = null;
    const major = frames.filter(({ isMinor }) => isMinor !== true);
    const texts = (major.length > 0 ? major : frames).map(({ text }) => text);
    const unread = readTo < writtenTo ? [counted(writtenTo - readTo, 'more byte')] : [];
    if (texts.length > 0 && texts.every((text) => text !== null)) yield [write, [...texts, ...unread]];
    if (unread.length > 0) return;
  }
}

/** The frame that begins at `start`, with a note if the write has only a part of it. */
function partOf(frame: Frame, start: number, [from, to]: readonly [number, number]): Frame {
  if (frame.text === null || (start >= from && frame.end <= to)) return frame;
  const part = start >= from ? 'start' : frame.end <= to ? 'end' : 'part';
  return { ...frame, text: `(${part} of) ${frame.text}` };
}

import { withoutStamp } from './stamped-lines.ts';

/** The engine cuts a longer line into parts of this size, and repeats the time stamp before each. */
const partBytes = 16 * 1024;
const stampBytesMax = 40;
const newline = 0x0a;

/** The output of a container with a terminal has no headers. This gives each of its parts the one that it would have without. */
export async function* framedOutput(output: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let unread = Buffer.alloc(0);
  for await (const chunk of output) {
    unread = Buffer.concat([unread, chunk]);
    const frames: Buffer[] = [];
    for (let end = partEnd(unread); end > 0; end = partEnd(unread)) {
      frames.push(framed(unread.subarray(0, end)));
      unread = unread.subarray(end);
    }
    yield Buffer.concat(frames);
  }
  if (unread.length > 0) yield framed(unread);
}

/** 0: the first part is not complete yet. */
function partEnd(bytes: Buffer): number {
  const longest = withoutStamp(bytes.subarray(0, stampBytesMax)).stamp.length + partBytes;
  return bytes.subarray(0, longest).indexOf(newline) + 1 || (bytes.length >= longest ? longest : 0);
}

function framed(part: Buffer): Buffer {
  const header = Buffer.from([1, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(part.length, 4);
  return Buffer.concat([header, part]);
}

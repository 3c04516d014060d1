import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline, Readable, type Transform } from 'node:stream';
import * as zlib from 'node:zlib';
import { type Extract, extract } from 'tar-stream';

/** Where a file lies in an archive. */
export type Part = Readonly<{ start: number; size: number }>;

/** The number in so many bytes at an offset, least significant first. */
type NumberAt = (offset: number, bytes: number) => Promise<number>;

const magic = { gzip: 0x8b1f, zstd: 0xfd2fb528, skippable: 0x184d2a5 } as const;
const repeatedByteBlock = 1;

/** The entries of a layer. They end with an error unless the uncompressed layer has the digest `diffId`. */
export function layerEntries(path: string, part: Part, diffId: string): Extract {
  const entries = extract();
  pipeline([Readable.from(checked(uncompressed(path, part), diffId)), entries], () => undefined); // an error ends `entries`
  return entries;
}

export function streamOf(path: string, { start, size }: Part): Readable {
  return size === 0
    ? Readable.from([])
    : createReadStream(path, { start, end: start + size - 1, highWaterMark: 2 ** 20 });
}

async function* checked(chunks: AsyncIterable<Buffer>, diffId: string): AsyncGenerator<Buffer> {
  const algorithm = diffId.startsWith('sha512:') ? 'sha512' : 'sha256';
  const digest = createHash(algorithm);
  for await (const chunk of chunks) {
    digest.update(chunk);
    yield chunk;
  }
  if (`${algorithm}:${digest.digest('hex')}` !== diffId)
    throw new Error(`the layer ${diffId.slice(0, 19)} does not match its digest`);
}

async function* uncompressed(path: string, part: Part): AsyncGenerator<Buffer> {
  const through = (piece: Part, unzip: Transform): Transform => pipeline(streamOf(path, piece), unzip, () => undefined);
  const file = await open(path);
  try {
    const numberAt: NumberAt = async (offset, bytes) =>
      (await file.read(Buffer.alloc(bytes), 0, bytes, offset)).buffer.readUIntLE(0, bytes);
    const first = await numberAt(part.start, 4);
    if ((first & 0xffff) === magic.gzip) yield* through(part, zlib.createGunzip());
    else if (first !== magic.zstd && first >>> 4 !== magic.skippable) yield* streamOf(path, part);
    else if (!('createZstdDecompress' in zlib))
      throw new Error('a layer is compressed with zstd, which needs Node 22.15 or newer');
    else for await (const frame of zstdFrames(part, numberAt)) yield* through(frame, zlib.createZstdDecompress());
  } finally {
    await file.close();
  }
}

/** The frames that have content. Node decompresses only one at a time. The format: https://www.rfc-editor.org/rfc/rfc8878#section-3.1 */
async function* zstdFrames({ start, size }: Part, numberAt: NumberAt): AsyncGenerator<Part> {
  const end = start + size;
  for (let at = start; at < end; ) {
    const frame = at;
    const kind = await numberAt(at, 4);
    if (kind >>> 4 === magic.skippable) {
      at += 8 + (await numberAt(at + 4, 4));
      continue;
    }
    if (kind !== magic.zstd) throw new Error('a layer has a damaged zstd frame');
    const flags = await numberAt(at + 4, 1);
    const isOneSegment = (flags & 0x20) !== 0;
    const hasChecksum = (flags & 4) !== 0;
    const sizeBytes = flags >> 6 === 0 ? Number(isOneSegment) : 2 ** (flags >> 6);
    const windowBytes = Number(!isOneSegment);
    const dictionaryBytes = (1 << (flags & 3)) >> 1;
    at += 5 + windowBytes + dictionaryBytes + sizeBytes;
    for (let isLast = false; !isLast && at < end; ) {
      const block = await numberAt(at, 3);
      isLast = (block & 1) === 1;
      at += 3 + (((block >> 1) & 3) === repeatedByteBlock ? 1 : block >> 3);
    }
    if (hasChecksum) at += 4;
    yield { start: frame, size: Math.min(at, end) - frame };
  }
}

import zlib from 'node:zlib';

/** Size at which bytes are packed into one piece. */
const pieceBytes = 2 ** 20;
const firstBytes = 2 ** 12;

/** The fastest compression in Node: Zstandard from Node 22.15 on. */
const packing =
  'zstdCompressSync' in zlib
    ? {
        pack: (bytes: Buffer) =>
          zlib.zstdCompressSync(bytes, { params: { [zlib.constants.ZSTD_c_compressionLevel]: 1 } }),
        unpack: (piece: Buffer) => zlib.zstdDecompressSync(piece),
      }
    : {
        pack: (bytes: Buffer) => zlib.deflateRawSync(bytes, { level: 1 }),
        unpack: (piece: Buffer) => zlib.inflateRawSync(piece),
      };

/**
 * An append-only buffer that grows for the whole run. Older bytes are compressed to about a tenth of their size, since only
 * a restart reads them again.
 */
export class DurableBytes {
  #packed: Buffer[] = [];
  /** The uncompressed tail, in the first `#looseBytes` of this buffer. */
  #loose = Buffer.allocUnsafe(firstBytes);
  #looseBytes = 0;

  get sizeBytes(): number {
    return this.#packed.length * pieceBytes + this.#looseBytes;
  }

  /** Copies `bytes` to the end. */
  append(bytes: Buffer): void {
    for (let at = 0; at < bytes.length; ) {
      const end = Math.min(bytes.length, at + pieceBytes - this.#looseBytes);
      this.#makeRoom(this.#looseBytes + end - at);
      this.#loose.set(end - at === bytes.length ? bytes : bytes.subarray(at, end), this.#looseBytes);
      this.#looseBytes += end - at;
      at = end;
      if (this.#looseBytes === pieceBytes) this.#pack();
    }
  }

  /** Returns a copy of the whole content. */
  read(): Buffer {
    const pieces = this.#packed.map(packing.unpack);
    return Buffer.concat([...pieces, this.#loose.subarray(0, this.#looseBytes)]);
  }

  /** Keeps the first `sizeBytes`. */
  truncate(sizeBytes: number): void {
    const excess = this.sizeBytes - sizeBytes;
    if (excess <= this.#looseBytes) this.#looseBytes -= Math.max(0, excess);
    else this.replaceBy(this.read().subarray(0, sizeBytes));
  }

  /** Replaces the whole content with `bytes`. */
  replaceBy(bytes: Buffer): void {
    this.#packed = [];
    this.#looseBytes = 0;
    this.append(bytes);
  }

  #makeRoom(sizeBytes: number): void {
    if (sizeBytes <= this.#loose.length) return;
    const larger = Buffer.allocUnsafe(Math.min(pieceBytes, Math.max(sizeBytes, this.#loose.length * 2)));
    this.#loose.copy(larger, 0, 0, this.#looseBytes);
    this.#loose = larger;
  }

  #pack(): void {
    this.#packed.push(packing.pack(this.#loose.subarray(0, pieceBytes)));
    this.#looseBytes = 0;
  }
}

import { type FileHandle, open } from 'node:fs/promises';

/** A lower bound on the bytes that a history needs: typed-array columns, and values on the heap. */
export type LeastMemory = Readonly<{ columnBytes: number; heapBytes: number }>;

const sampleBytes = 2 ** 18;
/** Column bytes per operation while the table is built (`TableBuilder`), excluding times. */
const columnBytesPerOperation = 35;
/** V8 on 64 bits: an array with its storage, one element, a string without its characters. */
const arrayBytes = 48;
const elementBytes = 8;
const stringBytes = 16;
/** The share of the estimated heap that is counted. Later values may repeat earlier ones, which are stored only once. */
const distinctShare = 0.75;

/**
 * Estimates a history's minimum memory from three samples of the file, so that a check that cannot finish is rejected
 * immediately. Returns null if the file is small, is compressed or has no events with a type.
 */
export async function leastMemory(path: string): Promise<LeastMemory | null> {
  const handle = await open(path).catch(() => null); // the reader reports missing files
  if (handle === null) return null;
  try {
    const { size } = await handle.stat();
    if (size < 3 * sampleBytes) return null;
    const samples = await Promise.all([0, size / 2, size - sampleBytes].map((at) => sampleAt(handle, Math.floor(at))));
    const isGzip = samples[0]?.startsWith('\u001f\u008b') === true;
    if (isGzip) return null;
    const eventsPerSample = Math.min(...samples.map((sample) => sample.match(/"type"|:type\b/g)?.length ?? 0));
    if (eventsPerSample === 0) return null;
    const scale = size / sampleBytes;
    return {
      columnBytes: ((eventsPerSample * scale) / 2) * columnBytesPerOperation,
      heapBytes: Math.min(...samples.map(transactionBytes)) * scale * distinctShare,
    };
  } finally {
    await handle.close();
  }
}

async function sampleAt(handle: FileHandle, position: number): Promise<string> {
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(sampleBytes), 0, sampleBytes, position);
  return buffer.toString('latin1', 0, bytesRead);
}

/** Heap bytes for the distinct transactions `[[…] …]` in a text. Other values are numbers and short strings, and are ignored. */
function transactionBytes(text: string): number {
  let bytes = 0;
  for (const transaction of new Set(text.match(/\[\[[^\n{}]*\]\]/g))) {
    for (const [token] of transaction.matchAll(/\[|"[^"]*"|[^\s,[\]"]+/g)) {
      if (token === '[') bytes += arrayBytes;
      else bytes += elementBytes + (token.startsWith('"') && token.length > 8 ? stringBytes + token.length : 0);
    }
  }
  return bytes;
}

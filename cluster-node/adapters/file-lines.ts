import { closeSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

/** Small enough for its text to be freed by the cheap collections of young objects. */
const chunkBytes = 2 ** 16;

/** The lines of a file, some hundred at a time. The last one is the text after the last line break, which may be empty. */
export function* fileLines(path: string): Generator<readonly string[]> {
  const file = openSync(path, 'r');
  try {
    const chunk = Buffer.allocUnsafe(chunkBytes);
    const decoder = new StringDecoder();
    let rest = '';
    for (let sizeBytes = readSync(file, chunk); sizeBytes > 0; sizeBytes = readSync(file, chunk)) {
      const lines = decoder.write(chunk.subarray(0, sizeBytes)).split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop() ?? '';
      yield lines;
    }
    yield [rest + decoder.end()];
  } finally {
    closeSync(file);
  }
}

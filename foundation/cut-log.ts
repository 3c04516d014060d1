import { closeSync, existsSync, ftruncateSync, openSync, readSync, writeFileSync } from 'node:fs';

const lineBytesMax = 2 ** 16;

/**
 * Cuts a log off at its limit, and returns its size. It ends with a whole line, because half a number would be another one. A file beside it
 * tells its readers that they do not see everything.
 */
export function cutLog(path: string, limitBytes: number): number {
  const file = openSync(path, 'r+');
  try {
    const end = Buffer.alloc(Math.min(limitBytes, lineBytesMax));
    readSync(file, end, 0, end.length, limitBytes - end.length);
    const sizeBytes = limitBytes - end.length + (end.lastIndexOf('\n') + 1 || end.length);
    ftruncateSync(file, sizeBytes);
    writeFileSync(`${path}.cut`, '');
    return sizeBytes;
  } finally {
    closeSync(file);
  }
}

export function isCutLog(path: string): boolean {
  return existsSync(`${path}.cut`);
}

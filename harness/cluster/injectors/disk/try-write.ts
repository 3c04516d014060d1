import { open, rm } from 'node:fs/promises';

/** Writes and syncs a small file. Returns the milliseconds that it took, or why it failed. */
export async function tryWrite(path: string): Promise<number | 'full' | 'broken'> {
  const startMs = performance.now();
  try {
    const file = await open(path, 'w');
    try {
      await file.write(Buffer.alloc(64 * 1024, 1));
      await file.datasync();
    } finally {
      await file.close();
    }
    await rm(path, { force: true });
    return performance.now() - startMs;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'ENOSPC' ? 'full' : 'broken';
  }
}

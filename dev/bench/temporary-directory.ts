import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const cacheDirectory = join(import.meta.dirname, '../../node_modules/.cache');

/** A directory on the same disk as the checkout. It is removed on disposal, or whenever the process ends. */
export function temporaryDirectory(): Disposable & { readonly path: string } {
  mkdirSync(cacheDirectory, { recursive: true });
  const path = mkdtempSync(join(cacheDirectory, 'bench-'));
  const remove = (): void => rmSync(path, { recursive: true, force: true, maxRetries: 3 });
  process.on('exit', remove);
  return {
    path,
    [Symbol.dispose]: () => {
      process.off('exit', remove);
      remove();
    },
  };
}

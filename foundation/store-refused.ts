import { accessSync, constants } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from './operating-error.ts';
import { orElse } from './or-else.ts';

const reasons: Readonly<Record<string, string>> = {
  EACCES: 'you may not write to',
  EPERM: 'you may not write to',
  EROFS: 'a read-only file system has',
  ENOTDIR: 'a file is in the place of',
};

/** The error for a store that takes no files, if `error` or a cause of it comes from a write that it has refused; null: it does not. */
export function storeRefused(store: string, error: unknown): UsageError | null {
  if (!(error instanceof Error) || error instanceof UsageError) return null;
  const { code = '', path, syscall } = error as NodeJS.ErrnoException;
  const reason = reasons[code];
  if (reason === undefined || path === undefined) return storeRefused(store, error.cause);
  const [own, refused] = [`${resolve(store)}/`, `${resolve(path)}/`];
  const isOfStore = refused.startsWith(own) || (syscall === 'mkdir' && own.startsWith(refused));
  const folder = dirname(refused);
  // The same codes come from a file that may not be read.
  if (!isOfStore || orElse(() => accessSync(`${folder}/`, constants.W_OK), null) !== null) return null;
  return new UsageError(
    `the store ${store} cannot be written: ${reason} the folder ${folder}. Choose another --store.`,
  );
}

/** Whether this process may act as another user. */
export const isRoot: boolean = process.geteuid?.() === 0;

/** `spawn` options for a user other than the current one and that of `asAnotherUser`, if this process may switch users. */
export const foreignUser: Readonly<{ uid?: number }> = isRoot ? { uid: 65_533 } : {};

/** Runs `task` without root privileges. Without root it changes nothing. */
export async function asAnotherUser<T>(task: () => T | Promise<T>): Promise<T> {
  if (!isRoot) return task();
  process.seteuid?.(65_534);
  try {
    return await task();
  } finally {
    process.seteuid?.(0);
  }
}

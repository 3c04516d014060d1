/** Like `Promise.all`, but fails only after all tasks have ended, so that everything can be removed. */
export async function allOrFirstFailure<T>(tasks: readonly Promise<T>[]): Promise<readonly T[]> {
  await Promise.allSettled(tasks);
  return Promise.all(tasks);
}

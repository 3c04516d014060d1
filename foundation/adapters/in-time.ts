import { type Context, createContext, runInContext } from 'node:vm';
import { isObject } from '../json-value.ts';

/** All calls share it, because a new context takes a millisecond and leaves much garbage. */
let context: Context | undefined;

/** The result of a user's function, or `late`. A loop is stopped only before the first `await`, because only a script can have a time limit. */
export async function inTime<Result>(
  call: () => Result | Promise<Result>,
  { timeLimitMs, signal }: Readonly<{ timeLimitMs: number; signal: AbortSignal }>,
): Promise<Result | 'late'> {
  signal.throwIfAborted();
  const end = Promise.withResolvers<'late'>();
  const timer = setTimeout(end.resolve, timeLimitMs, 'late');
  const abort = (): void => end.reject(signal.reason);
  signal.addEventListener('abort', abort);
  try {
    return await Promise.race([returnedInTime(call, timeLimitMs), end.promise]);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
  }
}

/** The same for a function that has to return at once. */
export function returnedInTime<Result>(call: () => Result, timeLimitMs: number): Result | 'late' {
  context ??= createContext();
  context['call'] = call;
  try {
    return runInContext('call()', context, { timeout: Math.ceil(timeLimitMs), displayErrors: false }) as Result;
  } catch (error) {
    if (isObject(error) && error['code'] === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return 'late';
    throw error;
  } finally {
    context['call'] = null;
  }
}

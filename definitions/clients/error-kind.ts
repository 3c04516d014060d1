import { type ErrorKind, errorKinds } from '#checker';

/** The codes with which drivers pass on the refusal of a follower: those of PostgreSQL, MySQL and MongoDB. */
const followerCodes: readonly unknown[] = ['25006', 'ER_OPTION_PREVENTS_STATEMENT', 189, 10_107, 13_435, 13_436];
/** HTTP sends a client elsewhere with a redirect, or with 421 Misdirected Request. */
const followerStatuses: readonly number[] = [301, 302, 303, 307, 308, 421];
/** The codes and names of the errors of Node and of `fetch`. */
const timeouts: readonly unknown[] = ['ETIMEDOUT', 'TimeoutError', 'UND_ERR_HEADERS_TIMEOUT'];
const causesMax = 5;

/** What an error of a client means, by its fields and those of its causes. Its message says nothing. */
export function errorKindOf(error: unknown, depth = 0): ErrorKind {
  if (!(error instanceof Error) || depth > causesMax) return 'unknown';
  const { errorKind, isSent, status, code, syscall } = error as Error & Readonly<Record<string, unknown>>;
  const given = errorKinds.find((kind) => kind === errorKind);
  if (given !== undefined) return given;
  if (isSent === false || syscall === 'connect') return 'unsent';
  if (typeof status === 'number' && status >= 200) return followerStatuses.includes(status) ? 'not-leader' : 'answer';
  if (followerCodes.includes(code)) return 'not-leader';
  if (timeouts.includes(code) || timeouts.includes(error.name)) return 'timeout';
  return syscall !== undefined || code === 'UND_ERR_SOCKET' ? 'closed' : errorKindOf(error.cause, depth + 1);
}

/** Gives an error a kind, unless its fields tell one. */
export function withKind<T extends Error>(error: T, errorKind: ErrorKind): T {
  return errorKindOf(error) === 'unknown' ? Object.assign(error, { errorKind }) : error;
}

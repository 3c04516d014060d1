import type { Exit } from '#ports';

/** How the harness ended a node's process. */
export type AskedEnd = 'none' | 'kill' | 'stop';

/** As in a shell, the code after a signal is 128 plus its number. These are SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. */
const crashCodes: readonly number[] = [132, 133, 134, 135, 136, 139];

/** For example `exited with status 1` or `was ended by SIGKILL`. */
export function exitText(exit: Exit): string {
  return 'code' in exit ? `exited with status ${exit.code}` : `was ended by ${exit.signal}`;
}

/** Whether `exit` is the expected result of that end. `stopCodes`: as in `System`. */
export function isAskedEnd(asked: AskedEnd, exit: Exit, stopCodes?: readonly number[]): boolean {
  if (asked === 'none') return false;
  if ('signal' in exit) return exit.signal === 'SIGKILL' || (asked === 'stop' && exit.signal === 'SIGTERM');
  return asked === 'stop' && (stopCodes?.includes(exit.code) ?? !crashCodes.includes(exit.code));
}

/** How the harness ended a node's process. */
export type AskedEnd = 'none' | 'kill' | 'stop';

/** As in a shell, the status after a signal is 128 plus its number. These are SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. */
const crashStatuses: readonly number[] = [132, 133, 134, 135, 136, 139];

const askedStatus: Readonly<Record<AskedEnd, readonly string[]>> = {
  none: [],
  kill: ['was ended by SIGKILL'],
  stop: ['exited with status 0', 'was ended by SIGTERM', 'was ended by SIGKILL'],
};

/**
 * Whether `status`, for example `was ended by SIGKILL`, is the expected result of that end. `choosesStatus`: a third-party program may exit
 * with any status after SIGTERM, such as the 143 of a JVM, unless it means a crash.
 */
export function isAskedEnd(
  asked: AskedEnd,
  status: string,
  { choosesStatus = false }: Readonly<{ choosesStatus?: boolean }> = {},
): boolean {
  if (askedStatus[asked].includes(status)) return true;
  const [, number] = /^exited with status (\d+)$/.exec(status) ?? [];
  return choosesStatus && asked === 'stop' && number !== undefined && !crashStatuses.includes(Number(number));
}

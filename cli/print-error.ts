import { exitStatus } from '#foundation';

/** Error codes that count as wrong usage: an invalid argument or an unreadable input file. */
const usageCodes: readonly string[] = [
  'USAGE',
  'RUN_UNREADABLE',
  'HISTORY_UNREADABLE',
  'HISTORY_MALFORMED',
  'HISTORY_UNPAIRED',
  'MODEL_REFUSES_OPERATION',
];

/** The exit status of a command that ended with `error`. */
export function errorStatus(error: unknown): number {
  const isUsage = error instanceof Error && 'code' in error && usageCodes.includes(String(error.code));
  return isUsage ? exitStatus.usage : exitStatus.failed;
}

import { causesOf, exitStatus } from '#foundation';

/** Error codes that count as wrong usage: an invalid argument or an unreadable input file. */
const usageCodes: readonly string[] = [
  'USAGE',
  'RUN_UNREADABLE',
  'HISTORY_UNREADABLE',
  'HISTORY_MALFORMED',
  'HISTORY_UNPAIRED',
  'MODEL_REFUSES_OPERATION',
];

/** Errors of a container engine. Like a machine without Docker, they are for the user to mend, also if they are the cause of another error. */
const engineCodes: readonly string[] = [
  'ENGINE_FAILED',
  'ENVIRONMENT_UNAVAILABLE',
  'IMAGE_NOT_BUILT',
  'PACKET_FILTER_MISSING',
  'NO_FREE_SUBNET',
  'NETWORK_NOT_CLOSED',
  'CONTAINER_NOT_STARTED',
  'CONTAINERS_NOT_REACHABLE',
  'CONTROLLER_FAILED',
  'HOLDER_FAILED',
  'TUNNEL_FAILED',
];

/** The exit status of a command that ended with `error`. */
export function errorStatus(error: unknown): number {
  const isUsage =
    usageCodes.includes(codeOf(error)) || causesOf(error).some((one) => engineCodes.includes(codeOf(one)));
  return isUsage ? exitStatus.usage : exitStatus.failed;
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

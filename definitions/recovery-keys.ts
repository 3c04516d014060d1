import type { PromisedTimes } from '#interfaces';
import { promisedTimes } from '#nemesis';

type RecoveryKeys = Readonly<{
  promisesRecovery?: boolean | undefined;
  failoverSeconds?: number | undefined;
  recoverySeconds?: number | undefined;
  startSeconds?: number | undefined;
}>;

export const startSecondsDefault = 60;

/** To state a time is to promise it, unless the definition says otherwise. */
export function promisesRecovery(keys: RecoveryKeys): boolean {
  return keys.promisesRecovery ?? (keys.failoverSeconds ?? keys.recoverySeconds) !== undefined;
}

export function timesOfDefinition(keys: RecoveryKeys): PromisedTimes {
  return promisedTimes({
    ...keys,
    startSeconds: keys.startSeconds ?? startSecondsDefault,
    promisesRecovery: promisesRecovery(keys),
  });
}

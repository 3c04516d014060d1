import { setTimeout as sleep } from 'node:timers/promises';
import { orElse } from '#foundation';

/** Long enough that `ballotproof` treats each signal as a new one, not as a duplicate. */
const signalEveryMs = 500;
const signalsMax = 60;

/**
 * Stops a process and the rest of its group. SIGTERM is repeated, because `ballotproof` removes its cluster on the second one.
 * SIGKILL follows after 30 s.
 */
export async function endProcessGroup(pid: number): Promise<void> {
  for (let sent = 0; sent < signalsMax; sent += 1) {
    if (!signalGroup(pid, 'SIGTERM')) return;
    await sleep(signalEveryMs);
  }
  signalGroup(pid, 'SIGKILL');
}

/** Returns false if the group has no processes left. */
function signalGroup(pid: number, signal: NodeJS.Signals): boolean {
  return orElse(() => process.kill(-pid, signal), false);
}

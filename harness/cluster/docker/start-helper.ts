import type Docker from 'dockerode';
import { OperatingError, waitUntil } from '#foundation';
import { containerOutput } from './container-output.ts';

/** The line that a helper prints when it does its job. */
export const readyLine = 'ready';

const startTimeoutMs = 30_000;

/** Starts a container of Ballotproof's own, and waits for `readyLine`. @throws OperatingError CONTAINER_NOT_STARTED */
export async function startHelper(container: Docker.Container, signal: AbortSignal): Promise<void> {
  await container.start();
  const isReady = async (): Promise<boolean> => {
    const { State } = await container.inspect();
    const lines = (await containerOutput(container, {})).trim().split('\n');
    if (lines.includes(readyLine)) return true;
    if (State.Running) return false;
    throw new OperatingError(
      'CONTAINER_NOT_STARTED',
      `a container ended at its start (${lines.slice(0, 3).join(' ')}).`,
    );
  };
  if (await waitUntil(isReady, { timeoutMs: startTimeoutMs, everyMs: 50, signal })) return;
  throw new OperatingError('CONTAINER_NOT_STARTED', `a container did not start within ${startTimeoutMs / 1000} s.`);
}

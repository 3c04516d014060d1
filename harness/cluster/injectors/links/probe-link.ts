import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { waitUntil } from '#foundation';
import type { LinkObservation } from '#interfaces';
import type { LinkProxy } from './link-proxy.ts';

const quietMs = 200;
const decisionTimeoutMs = 2_000;

/**
 * Dials the link like its sender and watches it for 200 ms. Cut: the connection was refused, no other was accepted, and no byte
 * passed on the existing ones. Undecided: the dial did not end in time.
 */
export async function probeLink(link: Pick<LinkProxy, 'address' | 'counters'>): Promise<LinkObservation> {
  const before = link.counters;
  const socket = connect(link.address);
  let isTurnedAway = false;
  socket.on('error', () => {}); // `close` follows every error
  socket.on('close', () => {
    isTurnedAway = true;
  });
  const isAdmitted = (): boolean => link.counters.admitted > before.admitted;
  try {
    await delay(quietMs);
    const isDecided = await waitUntil(() => isTurnedAway || isAdmitted(), { timeoutMs: decisionTimeoutMs });
    if (isAdmitted() || link.counters.passedBytes > before.passedBytes) return 'passes';
    return isDecided ? 'cut' : 'undecided';
  } finally {
    socket.destroy();
  }
}

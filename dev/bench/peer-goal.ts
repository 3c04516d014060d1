import type { CommandRun } from './checker-command.ts';

/** Below this CPU time of the peer, the start of Node outweighs the check, so only the difference counts. */
const longCpuMs = 500;
const extraCpuMsMax = 300;
const speedMin = 3;
const memoryShareMax = 0.5;

/**
 * What Ballotproof lacks beside a peer on one history; empty if it meets the goal. A peer without a verdict is taken to need
 * `limitMs` of CPU time.
 */
export function missedGoals(own: CommandRun, peer: CommandRun, limitMs: number): readonly string[] {
  if (own.verdict === 'unknown') return peer.verdict === 'unknown' ? [] : ['verdict'];
  const peerCpuMs = peer.verdict === 'unknown' ? limitMs : peer.cpuMs;
  if (peerCpuMs < longCpuMs) return own.cpuMs > peerCpuMs + extraCpuMsMax ? ['time'] : [];
  return [
    ...(speedMin * own.cpuMs > peerCpuMs ? ['time'] : []),
    ...(peer.verdict !== 'unknown' && own.peakBytes > memoryShareMax * peer.peakBytes ? ['memory'] : []),
  ];
}

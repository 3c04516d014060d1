import { nodeNames, type QuorumSystem } from '#quorums';
import { namesInWords } from './measure-results.ts';
import { holds, type ObservedRow } from './observe-paths.ts';

/**
 * Nodes that first refuse writes and later acknowledge one without a quorum have not merely been given other sizes. Returns that as a
 * sentence. Null: they have not, or a leader with a classic quorum may have lived. Pure.
 */
export function givenUpQuorum(
  { late, killed, measured }: ObservedRow,
  system: QuorumSystem,
  { hasLeader, path }: Readonly<{ hasLeader: boolean; path: string }>,
): string | null {
  if (late !== 'write' || killed === null) return null;
  const living = nodeNames(system).filter((node) => !killed.includes(node));
  const hasVotes = holds(system, 'classic', living) || holds(system, 'fast', living);
  if (hasVotes && !(hasLeader && (path === 'leaderChange' || path === 'leaderCrashed'))) return null;
  return `The nodes give up their ${hasVotes ? 'phase-1' : 'classic'} quorum in a long outage, so writes can be lost: with only ${namesInWords(living)}, ${measured}`;
}

import type { QuorumFamily } from '#quorums';
import { classicRoles, contestedFast } from './contested-stages.ts';
import { NamedQuorums } from './named-quorums.ts';

/** The contested picks that `contested-classic` and `contested-fast` stage with these quorums, whichever node leads at first. Pure. */
export function contestedKinds(
  nodes: readonly string[],
  family: QuorumFamily,
): Readonly<Record<'ofRounds' | 'olderInMajority' | 'splitVotes', boolean>> {
  const quorums = new NamedQuorums(nodes, family);
  const moments = nodes.map((leader) => ({ leader, order: nodes }));
  const roles = moments.map((moment) => classicRoles('older', quorums, moment));
  return {
    ofRounds: roles.some((one) => one !== null),
    olderInMajority: roles.every(
      (one) =>
        one !== null && one.minority.filter((node) => one.reporters.includes(node)).length > one.witnesses.length,
    ),
    splitVotes: moments.some((moment) => contestedFast('older', quorums, moment) !== null),
  };
}

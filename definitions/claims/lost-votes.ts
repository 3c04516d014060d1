import type { ClaimedRun } from '#checker';
import type { NodeClaims } from './claimed-run.ts';

/** A vote that is missing before this many later votes of a node was not in a buffer when the node ended. */
const laterVotesMin = 50;

/**
 * Finds the nodes whose vote in an instance may be missing from their output, although they cast it. A node that was restarted may have
 * lost any line. Any other node may have lost its last lines; the order of a learner's choices shows which votes are among the last.
 */
export function lostVotes(nodes: readonly NodeClaims[]): NonNullable<ClaimedRun['mayBeLost']> {
  const voters = nodes.map(({ node, claims, mayLack }) => ({
    node,
    mayLack: claims.some(({ event }) => event === 'restart' || event === 'replacement') ? 'any' : mayLack,
    voted: new Set(instancesOf(claims, 'vote')),
  }));
  const learners = new Map(
    nodes.map(({ node, claims }) => {
      const chosen = instancesOf(claims, 'choice');
      const places = new Map(chosen.map((instance, place) => [instance, place]));
      const endsFrom = voters.map(({ mayLack, voted }) => {
        if (mayLack !== 'end') return mayLack === 'any' ? 0 : Number.POSITIVE_INFINITY;
        const withVote = [...places].flatMap(([instance, place]) => (voted.has(instance) ? place : []));
        return withVote.toSorted((one, other) => one - other).at(-laterVotesMin) ?? 0;
      });
      return [node, { places, endsFrom }];
    }),
  );
  return (learner, instance) => {
    const { places, endsFrom = [] } = learners.get(learner) ?? {};
    const place = places?.get(instance) ?? 0;
    return voters.filter((_, voter) => place >= (endsFrom[voter] ?? 0)).map(({ node }) => node);
  };
}

function instancesOf(claims: NodeClaims['claims'], event: 'vote' | 'choice'): readonly number[] {
  return claims.flatMap((claim) => (claim.event === event ? claim.instance : []));
}

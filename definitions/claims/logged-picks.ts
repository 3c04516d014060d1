import type { PickClaim, VoteIndex } from '#checker';
import type { LoggedRun } from './claimed-run.ts';

/**
 * Logs have no picks. A vote in a round shows that its leader picked a value. The reports came from the voters of its election, or else
 * from some of the nodes that promised the round: from all of them, if they are a minimal quorum. Pure.
 */
export function loggedPicks({ journals, elections }: LoggedRun, votes: VoteIndex): readonly PickClaim[] {
  const elected = new Map(elections.map(({ round, voters }) => [round, voters]));
  const promised = Map.groupBy(
    journals.flatMap(({ node, records }) =>
      records.flatMap((record) => {
        if (record.kind === 'promise') return { node, key: `${record.round}` };
        return record.kind === 'promise-instance' ? { node, key: `${record.round} ${record.instance}` } : [];
      }),
    ),
    ({ key }) => key,
  );
  const promisers = (key: string): readonly string[] => promised.get(key)?.map(({ node }) => node) ?? [];
  return [...votes.instances].flatMap((instance) =>
    [...new Set(votes.ballots(instance).map(({ round }) => round))].map((round): PickClaim => {
      const reporters = elected.get(round) ?? [...promisers(`${round}`), ...promisers(`${round} ${instance}`)];
      return { kind: 'pick', instance, round, reporters };
    }),
  );
}

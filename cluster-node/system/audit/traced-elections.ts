import { claimsWhere } from '#checker';
import { isRound, roundOwner } from '#cluster-node';
import type { Election } from '#definitions';
import type { PaxosFiles } from '../paxos-files.ts';

/**
 * The elections that the picks of the traces show: who began to lead a promised round, and whose reports it read. A round is left out if
 * its picks read different nodes. Pure.
 */
export function tracedElections(
  nodes: readonly string[],
  { journals, timed }: Pick<PaxosFiles, 'journals' | 'timed'>,
): readonly Election[] {
  const promised = new Set(
    journals.flatMap(({ records }) =>
      claimsWhere(records, (record) => record.kind === 'promise').map(({ round }) => round),
    ),
  );
  const picks = claimsWhere(timed, (claim) => claim.kind === 'pick').filter(({ round }) => promised.has(round));
  return [...Map.groupBy(picks, ({ round }) => round)].flatMap(([round, own]) => {
    const node = isRound(round) ? nodes[roundOwner(round)] : undefined;
    const isExact = new Set(own.map(({ reporters }) => reporters.toSorted().join())).size === 1;
    return node === undefined || !isExact ? [] : { node, round, voters: own[0]?.reporters ?? [] };
  });
}

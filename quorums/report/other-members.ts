import { majority, nodeNames, type QuorumSystem, stoppedWithout, type Zone } from '#quorums';

/**
 * As many members as `system` has, but with other ones of `today` removed, so that no zone has more of them than it must. A zone whose loss
 * today's quorums survive comes first, until a majority can do without it. The members that `system` adds stay.
 */
export function otherMembers(system: QuorumSystem, today: QuorumSystem, zones: readonly Zone[]): readonly string[] {
  const [wanted, old] = [nodeNames(system), nodeNames(today)];
  const spare = wanted.length - majority(wanted.length).classic;
  let members = [...new Set([...old, ...wanted])];
  while (members.length > wanted.length) {
    const left = members;
    const [fullest] = zones
      .map((zone) => {
        const nodes = zone.nodes.filter((node) => left.includes(node));
        const removable = nodes.filter((node) => old.includes(node));
        // The user's own choice stays wherever it can.
        const node = removable.findLast((one) => !wanted.includes(one)) ?? removable.at(-1);
        const isUrgent = nodes.length > spare && stoppedWithout(today, zone).length === 0;
        return { node, size: nodes.length, isUrgent };
      })
      .filter(({ node }) => node !== undefined)
      .toSorted((one, other) => Number(other.isUrgent) - Number(one.isUrgent) || other.size - one.size);
    if (fullest === undefined) return wanted;
    members = left.filter((node) => node !== fullest.node);
  }
  return members;
}

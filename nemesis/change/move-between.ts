import type { ChangeStation, ChangeWay, QuorumsFault } from '#interfaces';
import { systemText } from '#quorums';
import { isolate, without } from '../grudge.ts';

/** The fault that makes one step of a way, and is not undone. It is disturbed like the whole change. Pure. */
export function moveBetween(
  before: ChangeStation,
  after: ChangeStation,
  { method, hasLeader }: ChangeWay,
  { during, variant }: Pick<QuorumsFault, 'during' | 'variant'>,
): QuorumsFault {
  const move = {
    kind: 'quorums',
    text: systemText(after.quorums),
    from: before.quorums,
    to: after.quorums,
    isOneWay: true,
    during,
    ...(variant !== undefined && { variant }),
  } as const;
  // The other methods bring their own partitions.
  if (method === 'log') {
    const grudge = isolate(before.nodes, before.nodes.slice(0, 1));
    return { ...move, during: during ?? { kind: 'partition', variant: 'isolate', grudge } };
  }
  const moved = [...without(before.nodes, after.nodes), ...without(after.nodes, before.nodes)];
  const procedure = {
    before: before.nodes,
    nodes: after.nodes,
    ...(method === 'members' && moved[0] !== undefined && { member: moved[0] }),
    ...((method === 'learners' || method === 'reconfig') && { stated: { name: method, moved } }),
  };
  return { ...move, isRolling: true, procedure, ...(!hasLeader && { isLeaderless: true }) };
}

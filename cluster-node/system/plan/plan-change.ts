import { quorumsArgument, readQuorumSystem, refuseUnsafeQuorums } from '#definitions';
import { UsageError } from '#foundation';
import type { ChangeTarget } from '#nemesis';
import { nodeNames, type QuorumSystem, systemText } from '#quorums';

type Start = Readonly<{ nodes: readonly string[]; quorums: QuorumSystem; nemesis?: string; unsafeQuorums?: boolean }>;

/** The change of `--change-to`. The nodes agree on it through their log, so it has one step. @throws UsageError */
export function planChange(
  asked: string,
  { nodes, quorums, nemesis = 'quorum-change', unsafeQuorums }: Start,
): ChangeTarget {
  if (!/(?:^|,)\s*quorum-change\s*(?:,|$)/.test(nemesis))
    throw new UsageError('--change-to has no effect without its fault; add quorum-change to --nemesis.');
  const to = readQuorumSystem(asked, '--change-to');
  if (nodeNames(to).join() !== nodes.join())
    throw new UsageError(
      `--change-to: ${systemText(to)} has other nodes than ${systemText(quorums)}, which the built-in node cannot change; keep the nodes.`,
    );
  if (unsafeQuorums !== true) refuseUnsafeQuorums(to);
  const settings = quorumsArgument(to) === quorumsArgument(quorums) ? [quorums] : [quorums, to];
  const stations = settings.map((one) => ({ quorums: one, nodes }));
  return { to, procedure: { nodes }, way: { stations, method: 'log', rewritesKeys: false } };
}

import { UsageError } from '#foundation';
import { nodeNames, type QuorumModel, type QuorumSystem, systemText, whyUnsettable } from '#quorums';
import type { ChangeMethod } from './change-over.ts';

/** Steps from quorums that a system cannot have would be those of another system. @throws UsageError */
export function refuseImpossibleToday(
  today: QuorumSystem,
  candidate: QuorumSystem,
  { method, model }: Readonly<{ method: ChangeMethod; model: QuorumModel }>,
): void {
  const start = `--today ${systemText(today)}`;
  if (method === 'log' && nodeNames(today).join() !== nodeNames(candidate).join())
    throw new UsageError(
      `${start}: it has different nodes, which the built-in node cannot change; name your system with --system.`,
    );
  const why = whyUnsettable(today, model);
  if (why !== null) throw new UsageError(`${start}: this system cannot have these quorums, because ${why}.`);
}

import { UsageError } from '#foundation';
import type { QuorumModel, QuorumSystem } from '#quorums';
import type { LoadedDefinition } from '../definition-file.ts';
import { unpassable } from './plan-declared-quorums.ts';
import { quorumModelOf, takesQuorums } from './quorum-model.ts';

/** What a verdict on the quorums of a system rests on. */
export type StatedQuorums = Readonly<{
  model: QuorumModel;
  /** The quorums that its nodes have today, as a value of `--today`. Absent: it does not state them. */
  today?: string | undefined;
  /** Why its nodes cannot be given these quorums, as a sentence with the remedy; null: they can. */
  whyNotGiven: (quorums: QuorumSystem) => string | null;
}>;

/**
 * A system may count majorities and still lose writes in a failover, or change its members in a way of its own. So nothing is assumed.
 * @throws UsageError if the definition states no quorums
 */
export function statedQuorums({ name, source, definition, isBundled }: LoadedDefinition): StatedQuorums {
  if (takesQuorums(definition))
    return {
      model: quorumModelOf(definition),
      today: definition.quorums,
      whyNotGiven: (quorums) => unpassable(quorums, name, definition),
    };
  const remedy =
    isBundled === true
      ? '"hunt" tests this system'
      : 'If it has quorums, state them with "quorums", or with "needs: majority" and "quorumModel: { settable: members }"';
  throw new UsageError(
    `--system ${source}: its definition states no quorums, so they cannot be judged. ${remedy}. For the calculation alone, leave out --system.`,
  );
}

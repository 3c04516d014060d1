import { UsageError } from '#foundation';
import type { BlockedAttempt, CollectedAssertions, CollectedNode, UnexpectedExit } from '#interfaces';
import { explainRefusal } from './blocked-attempts.ts';

/** What the nodes did until then. `unexpectedExits`: only of nodes that had become ready. `collected` absent: some node never did. */
type Seen = Readonly<{
  unexpectedExits: readonly UnexpectedExit[];
  assertions: CollectedAssertions | undefined;
  blocked?: readonly BlockedAttempt[];
  collected?: readonly CollectedNode[];
}>;

/** A cluster has failed its start or its first requests. That looks like a mistake in the definition, but a violation may be the cause. */
export class RefusedCluster extends UsageError {
  readonly seen: Seen;

  constructor(message: string, seen: Seen) {
    super(message);
    this.seen = seen;
    explainRefusal(this, seen.blocked ?? []);
  }
}

import type { Op } from '#checker';
import { failedStage, UsageError } from '#foundation';
import type { RunWorkload } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Cluster, ShownRequests, SystemProfile } from '#interfaces';
import { clientNodes } from '#nemesis';
import { accessOf, type Workload } from '#workloads';
import { clientOfProcess } from './client-of-process.ts';

type Tally = {
  isServed: boolean;
  errors: number;
  last: Required<Pick<Op, 'node' | 'f' | 'error'>> | null;
  isOfFollower?: boolean;
};
/** The operations of one workload, by the nodes at which it has clients. */
type Tallies = Map<string, Readonly<{ read: Tally; write: Tally }>>;

const timeLimitMs = 20_000;
const everyMs = 50;
/** A replica may refuse all writes. After this time and this many errors, the writes of other nodes are enough. */
const refusing = { afterMs: 3000, errors: 5 } as const;

/**
 * Follows the first operations of a run, until every node with a client has served reads and writes. Before that, a node that is cut off has
 * nothing that could be stale. A client that always fails is detected here, instead of after a useless run.
 */
export class WarmUp {
  readonly #plan: RunPlan;
  readonly #partOf: RunWorkload['partOf'];
  readonly #profile: Pick<SystemProfile, 'name' | 'receipts'>;
  readonly #requests: ShownRequests | undefined;
  readonly #tallies = new Map<Workload, Tallies>();
  #isOver = false;

  constructor(
    plan: RunPlan,
    { partOf }: Pick<RunWorkload, 'partOf'>,
    profile: Pick<SystemProfile, 'name' | 'receipts'>,
    requests?: ShownRequests,
  ) {
    this.#requests = requests;
    this.#profile = profile;
    this.#plan = plan;
    this.#partOf = partOf;
    const tally = (): Tally => ({ isServed: false, errors: 0, last: null });
    const homes = clientNodes(plan);
    for (let process = 0; process < plan.concurrency; process++) {
      const home = homes[clientOfProcess(process, plan) % homes.length] ?? '';
      const tallies: Tallies = this.#tallies.get(partOf(process)) ?? new Map();
      this.#tallies.set(partOf(process), tallies.set(home, { read: tally(), write: tally() }));
    }
  }

  /** Takes a line of the history. */
  take({ process, type, f, value, node = '', error = '', errorKind }: Op): void {
    if (this.#isOver || type === 'invoke' || process === 'nemesis') return;
    const part = this.#partOf(process);
    const tallies = this.#tallies.get(part)?.get(node);
    if (tallies === undefined) return;
    const { reads, writes } = accessOf({ rules: part.hasReads ? part.operations[f] : undefined, value });
    for (const tally of [...(reads ? [tallies.read] : []), ...(writes ? [tallies.write] : [])]) {
      if (type === 'ok') tally.isServed = true;
      else
        Object.assign(tally, {
          errors: tally.errors + 1,
          last: { node, f, error },
          isOfFollower: errorKind === 'not-leader',
        });
    }
  }

  /**
   * Waits for the end of the warm-up, at most 20 s. The exit of a node ends it too, so that the verdict reports that.
   * @throws UsageError with the last error, when the clients of a definition keep failing
   */
  async wait(cluster: Pick<Cluster, 'clock' | 'unexpectedExits'>, signal: AbortSignal): Promise<void> {
    const { clock } = cluster;
    const { warmUpMs = 0, ratePerSecond } = this.#plan;
    const startNs = clock.nowNs();
    const elapsedMs = (): number => (clock.nowNs() - startNs) / 1e6;
    const isPointless = (): boolean => signal.aborted || ratePerSecond === 0 || cluster.unexpectedExits().length > 0;
    const isWarm = (): boolean => [...this.#tallies].every(([part, tallies]) => hasServed(part, tallies, elapsedMs()));
    while (!isPointless() && (elapsedMs() < warmUpMs || !isWarm())) {
      if (elapsedMs() >= timeLimitMs) {
        for (const [part, tallies] of this.#tallies) this.#refuseFailingClients(part, tallies);
        break;
      }
      await clock.sleep(everyMs);
    }
    this.#isOver = true;
  }

  #refuseFailingClients({ name: workload, hasReads }: Workload, byNode: Tallies): void {
    const { name, receipts } = this.#profile;
    const tallies = [...byNode];
    const [node, unread] =
      tallies.find(([, { read }]) => !read.isServed && read.errors > 0 && !leavesReads(read, byNode)) ?? [];
    const writes = tallies.map(([, { write }]) => write);
    const failed =
      unread?.read ?? (writes.some(({ isServed }) => isServed) ? undefined : writes.find(({ errors }) => errors > 0));
    const last = failed?.last ?? null;
    if (receipts === undefined || last === null) return;
    const { error, others = [] } = this.#requests?.explain(last.error, last.node, last.f) ?? { error: last.error };
    const what = node === undefined ? `no ${hasReads ? 'write' : 'operation'}` : `no read through ${node}`;
    throw new UsageError(
      `${name}: ${what} succeeded within ${timeLimitMs / 1000} s in the workload ${workload}, although the node is ready. ` +
        `The last error was: ${error}. ${failedStage('first operation', others)}`,
    );
  }
}

function hasServed({ hasReads }: Workload, byNode: Tallies, elapsedMs: number): boolean {
  const tallies = [...byNode.values()];
  // Without reads, a node may serve nothing: its clients may all wait for a lock.
  const isRefusing = ({ errors }: Tally): boolean =>
    elapsedMs >= refusing.afterMs && (!hasReads || errors >= refusing.errors);
  const isReading = (read: Tally): boolean =>
    read.isServed || (elapsedMs >= refusing.afterMs && leavesReads(read, byNode));
  return (
    tallies.some(({ write }) => write.isServed) &&
    tallies.every(({ read, write }) => (isReading(read) || !hasReads) && (write.isServed || isRefusing(write)))
  );
}

/** Whether a follower leaves its reads to another node, which serves them. */
function leavesReads({ isOfFollower = false }: Tally, byNode: Tallies): boolean {
  return isOfFollower && [...byNode.values()].some(({ read }) => read.isServed);
}

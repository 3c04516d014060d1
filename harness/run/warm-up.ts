import { type Op, readsAndWrites } from '#checker';
import { UsageError } from '#foundation';
import type { Cluster, SystemProfile } from '#ports';
import type { RunPlan } from '../plan/run-plan.ts';
import type { RunWorkload } from './workloads.ts';

type Kind = 'read' | 'write';
type Tally = { isServed: boolean; errors: number; lastError: string };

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
  readonly #hasReads: boolean;
  readonly #profile: Pick<SystemProfile, 'name' | 'receipts'>;
  readonly #tallies: ReadonlyMap<string, Readonly<Record<Kind, Tally>>>;
  #isOver = false;

  constructor(
    plan: RunPlan,
    { hasReads }: Pick<RunWorkload, 'hasReads'>,
    profile: Pick<SystemProfile, 'name' | 'receipts'>,
  ) {
    this.#profile = profile;
    this.#plan = plan;
    this.#hasReads = hasReads;
    const tally = (): Tally => ({ isServed: false, errors: 0, lastError: '' });
    const homes = plan.nodes.slice(0, plan.concurrency / (plan.pipeline ?? 1));
    this.#tallies = new Map(homes.map((node) => [node, { read: tally(), write: tally() }]));
  }

  /** Takes a line of the history. */
  take({ type, f, value, node = '', error = '' }: Op): void {
    const tallies = this.#isOver || type === 'invoke' ? undefined : this.#tallies.get(node);
    if (tallies === undefined) return;
    const { reads, writes } = this.#hasReads ? readsAndWrites({ f, input: value }) : { reads: false, writes: true };
    for (const tally of [...(reads ? [tallies.read] : []), ...(writes ? [tallies.write] : [])]) {
      if (type === 'ok') tally.isServed = true;
      else Object.assign(tally, { errors: tally.errors + 1, lastError: error });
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
    while (!isPointless() && (elapsedMs() < warmUpMs || !this.#isWarm(elapsedMs()))) {
      if (elapsedMs() >= timeLimitMs) {
        this.#refuseFailingClients();
        break;
      }
      await clock.sleep(everyMs);
    }
    this.#isOver = true;
  }

  #isWarm(elapsedMs: number): boolean {
    const tallies = [...this.#tallies.values()];
    // Without reads, a node may serve nothing: its clients may all wait for a lock.
    const isRefusing = ({ errors }: Tally): boolean =>
      elapsedMs >= refusing.afterMs && (!this.#hasReads || errors >= refusing.errors);
    return (
      tallies.some(({ write }) => write.isServed) &&
      tallies.every(({ read, write }) => (read.isServed || !this.#hasReads) && (write.isServed || isRefusing(write)))
    );
  }

  #refuseFailingClients(): void {
    const [{ name, receipts }, { workload }] = [this.#profile, this.#plan];
    const tallies = [...this.#tallies];
    const [node, unread] = tallies.find(([, { read }]) => !read.isServed && read.errors > 0) ?? [];
    const writes = tallies.map(([, { write }]) => write);
    const failed =
      unread?.read ?? (writes.some(({ isServed }) => isServed) ? undefined : writes.find(({ errors }) => errors > 0));
    if (receipts === undefined || failed === undefined) return;
    const what = node === undefined ? `no ${this.#hasReads ? 'write' : 'operation'}` : `no read through ${node}`;
    throw new UsageError(
      `${name}: ${what} succeeded within ${timeLimitMs / 1000} s, although the node is ready. ` +
        `The last error was: ${failed.lastError}. Correct the client of the workload ${workload} in the definition.`,
    );
  }
}

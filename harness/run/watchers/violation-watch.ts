import { isFailedAssertion, type Op } from '#checker';
import { lostState, type RunWorkload } from '#harness/judge';
import { loggedNodes, type PlannedTest } from '#harness/plan';
import type { Cluster } from '#interfaces';
import { nodePlaces } from '#simulator';
import type { NodeReports } from '../clients/node-reports.ts';
import { slowness } from '../clients/slowness.ts';
import { isConvicted } from '../is-convicted.ts';
import { GrowingHistory } from './growing-history.ts';
import { GrowingLog } from './growing-log.ts';

type WatchedRun = Pick<PlannedTest, 'plan' | 'profile'> &
  Readonly<{ cluster: Cluster; workload: RunWorkload; reports: NodeReports }>;

const lookEveryMs = 1000;
/** Some looks read everything again. They wait until the history has grown by this factor, so that their sum stays linear. */
const rereadGrowth = 1.25;

/**
 * Looks for a violation while a simulation runs. It gives no verdict. The lines of the history decide when it looks, and it has no timer, so
 * it does not disturb the run, and a repeated run ends at the same moment.
 */
export class ViolationWatch implements Disposable {
  readonly #run: WatchedRun;
  readonly #history: GrowingHistory;
  readonly #logs: readonly GrowingLog[];
  readonly #ops: Op[] = [];
  readonly #seen = new AbortController();
  #seenMs: number | null = null;
  #dueNs = 0;
  #rereadCount = 0;

  constructor(run: WatchedRun) {
    const { plan, profile, workload } = run;
    this.#run = run;
    this.#history = new GrowingHistory(workload, { mayLag: profile.agreeMs !== undefined });
    this.#logs = loggedNodes(plan).flatMap((node) =>
      profile.alarmTest === undefined ? [] : new GrowingLog(nodePlaces(node).log, profile.alarmTest(node)),
    );
  }

  /** It aborts at the first sign of a violation. */
  get seen(): AbortSignal {
    return this.#seen.signal;
  }

  take(op: Op): void {
    if (this.#dueNs === Number.POSITIVE_INFINITY) return;
    this.#ops.push(op);
    this.#history.take(op);
    if (op.timeNs < this.#dueNs) return;
    this.#dueNs = op.timeNs + lookEveryMs * slowness(this.#run.plan) * 1e6;
    if (!this.#showsViolation()) return;
    this.#seenMs = Math.round(op.timeNs / 1e6);
    this.finish();
    this.#seen.abort();
  }

  /** Ends the looks. Returns the time of the sign; null: there was none. */
  finish(): number | null {
    this.#dueNs = Number.POSITIVE_INFINITY;
    return this.#seenMs;
  }

  [Symbol.dispose](): void {
    for (const log of this.#logs) log[Symbol.dispose]();
  }

  #showsViolation(): boolean {
    const { cluster, reports, workload, profile } = this.#run;
    if (isConvicted(cluster, reports) || this.#history.showsViolation() || this.#logs.some((log) => log.hasNewMatch()))
      return true;
    if (this.#ops.length < this.#rereadCount * rereadGrowth) return false;
    this.#rereadCount = this.#ops.length;
    const failed = cluster.assertions?.().assertions.filter(isFailedAssertion) ?? [];
    return (
      failed.some(({ message }) => profile.oracles?.allowedAssertions.includes(message) !== true) ||
      lostState(this.#ops, workload, { mayLag: profile.agreeMs !== undefined }) !== null
    );
  }
}

import { readJson } from '#foundation';
import { isSupervised, superviseRun } from '#harness/cluster';
import { type PlannedTest, traitsOf } from '#harness/plan';
import { openRun } from '#harness/stored';
import type { BuiltImages, Environment } from '#interfaces';
import { isSettled } from './is-settled.ts';
import { pathWords, withoutViolations } from './measure-results.ts';
import {
  type NodeTraits,
  type Observation,
  type ObservationPlan,
  observeCluster,
  rowsFile,
  unmeasured,
} from './observe-cluster.ts';
import type { ObservedRow } from './observe-paths.ts';

/** Where a measurement stores its runs and reports its progress. */
export type MeasurementContext = Readonly<{
  storeDirectory: string;
  /** For the names of directories, for example `20261122T014915`. */
  startedAt: string;
  signal: AbortSignal;
  say: (line: string) => void;
  /** Gets the directory of each cluster. */
  onCluster?: (directory: string) => void;
}>;

/** `test`: a planned run. Its faults and its time limit are not used. `built` absent: each cluster builds its images. */
export type ClustersRequest = MeasurementContext &
  Readonly<{ test: PlannedTest; environment: Environment; traits: NodeTraits; built?: BuiltImages }>;

const attemptsMax = 2;
/** Clusters that fail before any kill have measured nothing, so they have a limit of their own. */
const earlyFailuresMax = 3;
/** Some nodes say that they are ready before their first election, and break at a request that comes so early. */
const quietStartMs = 5000;

/** Gives each observation of a measurement a new cluster, and another one if its rows do not stand. */
export class FreshClusters {
  readonly directories: string[] = [];
  /** How long the clients wait after a start. It is 0 until a cluster has failed before any kill. */
  quietMs: number = 0;
  readonly #request: ClustersRequest;

  constructor(request: ClustersRequest) {
    this.#request = request;
  }

  /** The rows of the last attempt, after the first violation of any attempt. */
  async observe(observation: Observation, test: PlannedTest = this.#request.test): Promise<readonly ObservedRow[]> {
    const { environment, signal, say } = this.#request;
    const name = { ...pathWords, bothPhases: 'both phases', latency: 'the latency of writes' }[observation.path];
    const isTrial = 'crashes' in observation;
    const down = isTrial ? `, ${observation.crashes} down${observation.turn ? ', other nodes' : ''}` : '';
    const isExact = isTrial && traitsOf(environment.name).isVirtual;
    let violation: ObservedRow | undefined;
    let rows: readonly ObservedRow[] = [unmeasured('interrupted')];
    let [attempts, earlyFailures] = [0, 0];
    while (attempts < attemptsMax && earlyFailures < earlyFailuresMax && !signal.aborted) {
      const earlier = attempts + earlyFailures;
      say(`${name}${down}${earlier === 0 ? '' : `, attempt ${earlier + 1}`}`);
      const isHasty = isTrial && !isExact && attempts + 1 < attemptsMax;
      const observed = await this.#onNewCluster(test, {
        observation: isHasty ? { ...observation, isHasty } : observation,
        seed: test.plan.seed + earlier,
        quietMs: this.quietMs,
      });
      violation ??= observed.find(({ isViolation }) => isViolation === true);
      rows = withoutViolations(observed);
      if (isSettled(rows, { isExact })) break;
      if (rows.some(({ hasFailedEarly }) => hasFailedEarly === true)) {
        earlyFailures += 1;
        this.quietMs = quietStartMs;
      } else attempts += 1;
    }
    return violation === undefined ? rows : [violation, ...rows];
  }

  async #onNewCluster(
    test: PlannedTest,
    changes: Pick<ObservationPlan, 'observation' | 'seed' | 'quietMs'>,
  ): Promise<readonly ObservedRow[]> {
    const { environment, storeDirectory, startedAt, traits, built, signal: stop } = this.#request;
    const never = new AbortController().signal;
    await environment.reach?.(test.system, never); // before the run has a directory
    const plan: ObservationPlan = { ...test.plan, ...changes, traits, scenario: 'availability' };
    const run = openRun({ storeDirectory, plan, secrets: test.system.secrets, startedAt });
    const { directory } = run.files;
    this.directories.push(directory);
    this.#request.onCluster?.(directory);
    const execution = { ...test, plan, environment, built, stop, abandon: never, observe: () => {} };
    await (isSupervised(test) ? superviseRun(run, execution) : observeCluster(run, execution));
    // A simulated controller knows the directory by another path.
    return (readJson(rowsFile(run)) as readonly ObservedRow[]).map((row) =>
      row.isViolation === true || row.hasFailedEarly === true
        ? { ...row, measured: `${row.measured}; see ${directory}` }
        : row,
    );
  }
}

import type { SystemDefinition } from './definition.ts';

/** A defined system in the plan of a run: the data needed to repeat and judge the run without the definition. */
export type PlannedDefinition = Readonly<{
  name: string;
  /** The value of `--system`. */
  source: string;
  /** The settings given with `--set`. */
  set: Readonly<Record<string, string>>;
  /** The value of `--image`; null: the definition's image. */
  image: string | null;
  /** Whether its nodes are defined elsewhere; absent: no. */
  isForeign?: boolean;
  needs: SystemDefinition['needs'] | null;
  alarms: readonly string[];
  hasLeader: boolean;
  promisesRecovery?: boolean;
  /** Whether one of the run's workloads is a custom workload of the definition. */
  hasOwnWorkload?: boolean;
  /** The HTTP statuses after which a request certainly had no effect; absent: none. */
  failStatuses?: readonly number[];
}>;

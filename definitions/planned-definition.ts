import type { GivenOption, PromisedTimes, WorkloadDefinition } from '#interfaces';
import type { SystemDefinition } from './definition.ts';
import type { Settled } from './look/settled.ts';
import type { SpokenCluster } from './speaks/spoken-cluster.ts';

/** A defined system in the plan of a run: the data needed to repeat and judge the run without the definition. */
export type PlannedDefinition = Readonly<{
  name: string;
  /** The value of `--system`. */
  source: string;
  /** The settings given with `--set`. */
  set: Readonly<Record<string, string>>;
  /** What a look has added to the definition; absent: there was none. */
  settled?: Settled;
  /**
   * Only in the run of a baseline or of an earlier commit: the definition whose workloads and checks it has, and the settings of that one.
   * `hasClients`: it has all clients of that one too.
   */
  checksOf?: Readonly<{ source: string; set: Readonly<Record<string, string>>; hasClients?: true }>;
  /** The flags of `maelstrom test`; absent: another command made the plan. */
  typed?: readonly GivenOption[];
  /** The value of `--image`; null: the definition's image. */
  image: string | null;
  /** Whether its nodes are defined elsewhere; absent: no. */
  isForeign?: boolean;
  /** For the key `speaks`; absent: the definition has none. */
  spoken?: SpokenCluster;
  /** Whether it is an Antithesis set-up, and `source` its Compose file; absent: no. */
  isSetUp?: boolean;
  needs: SystemDefinition['needs'] | null;
  /** The quorums with which the nodes start, as in a quorum file; absent: the definition declares none. */
  quorums?: Readonly<Record<string, unknown>>;
  /** The quorums to which rolling restarts change the nodes, as in a quorum file; absent: they never change. */
  changeTo?: Readonly<Record<string, unknown>>;
  /** The quorums between the first ones and those; absent: there are none. */
  changeThrough?: readonly Readonly<Record<string, unknown>>[];
  /** Whether `--unsafe-quorums` was given; absent: no. */
  unsafeQuorums?: boolean;
  /** The file from which claims are collected; null: the log. Absent: the nodes report none. */
  claims?: Readonly<{ file: string | null }>;
  alarms: readonly string[];
  allowedAlarms: readonly string[];
  hasLeader: boolean;
  /** Whether the definition has `digest`, and `localRead`; absent: no. */
  hasDigest?: boolean;
  hasLocalRead?: boolean;
  /** Whether the run ends with the command of `eventually`; absent: no. */
  hasFinalCheck?: boolean;
  /** The rules of the key `operations`; absent: the definition has none. */
  ownOperations?: WorkloadDefinition['operations'];
  /** The write of the key `marks`, such as `POST /notes`. */
  markedWrite?: string;
  /** As in the definition. */
  leaderLog?: string;
  allowedAssertions?: readonly string[];
  promisesRecovery?: boolean;
  times: PromisedTimes;
  /** From `agreeSeconds`; absent: the final reads do not wait. */
  agreeMs?: number;
  /** Whether one of the run's workloads is a custom workload of the definition. */
  hasOwnWorkload?: boolean;
  /** The HTTP statuses after which a request certainly had no effect; absent: none. */
  failStatuses?: readonly number[];
}>;

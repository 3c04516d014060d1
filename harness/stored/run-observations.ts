import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { NodeRecords } from '#checker';
import type {
  BlockedAttempt,
  CollectedNode,
  NodeRestarts,
  RoleReach,
  RunnerTrouble,
  RunningCode,
  SeenActivity,
  SeenFinalCheck,
  SeenSetUp,
  StepOutcome,
  StopNote,
  UnexpectedExit,
} from '#interfaces';
import { type CollectedAssertions, type ReceiptCount } from '#interfaces';
import type { LeaderSpan } from './leader-spans.ts';
import type { RunFiles } from './run-store.ts';

/**
 * Observations of the controller that are not in the history, stored as `observations.json` at the end of a run. The file is
 * missing if the controller was killed.
 */
export type RunObservations = Readonly<{
  version: 1;
  isInterrupted: boolean;
  /** Whether an interrupted run still had the time to see if its cluster recovers. Absent: no. */
  hasCheckedRecovery?: boolean;
  /** The time at which the run saw a violation, and began to end. Absent: it did not end for that reason. */
  endedEarlyMs?: number;
  /** Whether the cluster failed its start or its first requests, which ended the run. Absent: no. */
  isRefused?: boolean;
  /** Why its first requests have failed, although all nodes were ready. Absent: they have not. */
  refusal?: string;
  /** The outcome of each step of the played scenario; null if there was none. */
  steps: readonly StepOutcome[] | null;
  /** The planned number of final reads and the time they took; null if the run ended before. */
  final: Readonly<{ wanted: number; waitedMs: number }> | null;
  /**
   * What the run has left out of the test of the recovery, which is then not judged. `each kind`: its clients stopped after one write.
   * `state`: they tried no write either, and read nothing back. Absent: the run did all that its plan has room for.
   */
  untried?: 'each kind' | 'state';
  /** Why a node did not answer after the final heal; null if all answered. */
  notReady: string | null;
  /** That node. Absent: the reason names none. */
  unreadyNode?: string;
  /** How long the run has waited for it. */
  unreadyMs?: number;
  /** State digests of the nodes that answered; null if not requested. */
  digests: readonly Readonly<{ node: string; applied: number; digest: string }>[] | null;
  alarms: readonly Readonly<{ node: string; message: string; atMs?: number }>[];
  /** For the oracles. Absent: the nodes were not asked, as the built-in node is not. */
  records?: NodeRecords;
  /** Absent: the system has no test commands. */
  setUp?: SeenSetUp;
  /** Absent: the system has no `eventually`. */
  finalCheck?: SeenFinalCheck;
  /** Sampled once a second. Absent: none was seen. */
  leaders?: readonly LeaderSpan[];
  unexpectedExits: readonly Omit<UnexpectedExit, 'atNs'>[];
  /** Absent: none. */
  restarts?: readonly NodeRestarts[];
  /** Absent: none. */
  stopNotes?: readonly StopNote[];
  /** Absent: the system has no roles, or the run has not watched them. */
  activity?: SeenActivity;
  /** Absent: the system is no stack, or the run has not traced its work. */
  reach?: readonly RoleReach[];
  /** What the clients of a defined system got from its nodes. Absent: they gave no receipts. */
  receipts?: readonly ReceiptCount[];
  /** The deviations from the plan in kills and restarts, in sentences. Absent: none. */
  mishaps?: readonly string[];
  /** The files of real nodes with state that a power failure has spared. Absent: none was seen. */
  offDisk?: readonly Readonly<{ node: string; path: string }>[];
  /** What the processes of real nodes ran. Absent: that was not seen. */
  code?: readonly RunningCode[];
  /** The attempts to leave the closed network. Absent: none was seen. */
  blocked?: readonly BlockedAttempt[];
  /** The host of each node. Absent: all ran on one machine. */
  hosts?: Readonly<Record<string, string>>;
  recorderLagP99Ms: number;
  /** How far the host's wall clock moved relative to its monotonic clock. */
  hostClockMovedMs: number;
  /** The host's peak one-minute load average per processor. Absent: it was not measured, as in a simulation. */
  hostLoad?: number;
  /** Paths are relative to the run directory. Absent: a node never became ready, and all files are at their usual places. */
  collected?: readonly CollectedNode[];
}>;

/** Stored instead of the observations if somebody else has taken a node away. `sentence` says what happened. */
export type RunLoss = Readonly<{ version: 1; sentence: string }>;

/** The trouble of the machine during a run, stored as `runner.json`. Its times are those of the history. */
export type RunnerRecord = Readonly<{
  version: 1;
  troubles: readonly RunnerTrouble[];
  /** When the run began to stop its nodes. Absent: it did not get that far. */
  endMs?: number;
  /** The error with which the trouble has ended the run or its clean-up. Absent: there was none, or it has another cause. */
  error?: string;
  /** As in `OperatingError`. */
  hasNodeEnded?: boolean;
}>;

/** The same nodes with paths relative to the run directory, so that it can be moved. */
export function relativeTo(directory: string, nodes: readonly CollectedNode[]): readonly CollectedNode[] {
  return mapPaths(nodes, (path) => relative(directory, path));
}

/** The files of the nodes: from the observations, or from the default locations if the controller was killed. */
export function nodeFiles(
  files: RunFiles,
  nodes: readonly string[],
  observations: RunObservations | null,
): readonly CollectedNode[] {
  const collected =
    observations?.collected ??
    nodes.map((node) => ({
      node,
      journal: join('nodes', node, 'data', 'journal'),
      trace: join('nodes', node, 'trace.jsonl'),
      log: join('nodes', node, 'node.log'),
    }));
  return mapPaths(collected, (path) => {
    const file = join(files.directory, path);
    return existsSync(file) ? file : null;
  });
}

function mapPaths(nodes: readonly CollectedNode[], change: (path: string) => string | null): readonly CollectedNode[] {
  const changed = (path: string | null): string | null => (path === null ? null : change(path));
  return nodes.map(({ node, journal, trace, log, claims, version, ...others }) => ({
    node,
    ...others,
    journal: changed(journal),
    trace: changed(trace),
    log: changed(log),
    ...(version !== undefined && { version: changed(version) }),
    ...(claims !== undefined && { claims: changed(claims) }),
  }));
}

/** What a run records: nothing if no node has used an SDK. */
export function assertionRecords(collected: CollectedAssertions | undefined): Partial<CollectedAssertions> {
  return collected !== undefined && collected.assertions.length + collected.assertionGaps.length > 0 ? collected : {};
}

import type {
  Explanation,
  HistoryVerdict,
  Op,
  Operation,
  SeenAssertion,
  SeenLeader,
  Verdict,
  VerdictKind,
} from '#checker';
import type { ReasonId, Secrets } from '#foundation';
import type { QuorumFamily } from '#quorums';
import type { Demand } from './demand.ts';
import type { Outage } from './outage.ts';

/** The verdict of one checker, under its name in the summary. Some checkers add an explanation, a sentence that names the anomaly, and its time. */
export type NamedVerdict = Readonly<{
  checker: string;
  /** Whether a user's check that has passed did fail with a sabotaged history. Absent: it was not tried. */
  noticesSabotage?: boolean;
  /** Whether a user's check has passed, and failed when it was called again at once (default: false). */
  isSingleUse?: boolean;
  verdict: Verdict &
    Readonly<{
      explanations?: readonly Explanation[];
      /** Where the logs have its first false claim. `instance`: as the nodes wrote it. */
      claim?: Readonly<{ node?: string | undefined; line?: number | undefined; instance?: string | undefined }>;
      anomaly?: string;
      spanMs?: readonly [number, number];
      /** The operations that a user's check names for its violation. */
      namedOperations?: readonly Operation[];
      leaders?: readonly SeenLeader[];
    }> &
    Pick<HistoryVerdict, 'otherAnomalies' | 'waitedMs'>;
}>;

/** A rule that applied to a run. Programs decide by the fields, and never by `sentence`. */
export type AuditFinding = Readonly<{
  /** The code of the rule. Results and fingerprints store it, so it must never change. */
  row: string;
  verdict: VerdictKind;
  sentence: string;
  /** Why it is `unknown`. Absent: its rule tells. */
  reasonId?: ReasonId | undefined;
  /** The demand that the run has missed; absent: the finding counts whatever is demanded. */
  demand?: Demand;
  /** The check or fault that was not seen at work, such as `check:terms`. Another run of the same hunt can make up for that. */
  subject?: string;
  /** Whether the system or its check has complained. Such an `unknown` may hide a bug, so no other run makes up for it (default: false). */
  isComplaint?: boolean;
  /** The node that it is about. */
  node?: string;
  /** The lines of that node's log that report a crash, counted from 1. */
  lines?: readonly number[];
  /** The outage that it is about. Absent: its sentence says all that is known. */
  outage?: Outage;
}>;

/** The harness's record of a run. `digests`: the state digests of the nodes at the end; null: not requested. */
export type HarnessRecord = Readonly<{
  ops: readonly Op[];
  digests: readonly Readonly<{ node: string; applied: number; digest: string }>[] | null;
  /** The directory of the run; absent: the record is not stored. */
  directory?: string;
  /** Alarms that the nodes raised while running. */
  alarms: readonly Readonly<{ node: string; message: string; atMs?: number }>[];
  /** Absent: none. */
  assertions?: readonly SeenAssertion[] | undefined;
  setUp?: SeenSetUp | undefined;
  /** Only the command that makes the run has them. */
  secrets?: Secrets | undefined;
  /** As in the `Probes` of the oracles. Absent: not counted. */
  writesInTurn?: number | undefined;
}>;

/** What a run has found in the services of an Antithesis set-up. */
export type SeenSetUp = Readonly<{
  /** Whether or not they ran. */
  commands: readonly Readonly<{ service: string; template: string; name: string }>[];
  /** The executables of its templates that have no known prefix. */
  ignored: readonly string[];
  /** The services that have exited with status 0 during the test, and stayed down. */
  ended: readonly string[];
  /** The processes whose commands were killed because they took too long. */
  overdue: readonly number[];
  /** When the second half of the time limit began, and whether an assertion of a driver was true since. Absent: no such assertion was seen, and the whole test counts. */
  secondHalf?: Readonly<{ fromNs: number; hasDriverAssertion: boolean }>;
  /** Of a set-up without commands: whether an assertion of `watched` held late in the test, or under faults if the workload has ended. */
  withoutCommands?: Readonly<{ watched: readonly string[]; hasLateAssertion: boolean }>;
}>;

/** A test command or an assertion, with its result in a run or a hunt. `kind`: `command`, or that of the assertion. */
export type Property = Readonly<{
  kind: string;
  name: string;
  result: 'failed' | 'failed, but allowed' | 'passed' | 'never reached';
}>;

/** The result of comparing the nodes' files with the harness's record. */
export type SystemWitness = Readonly<{
  /** Contradictions of the harness's record, as sentences. Each one is a harness bug, however broken the nodes are. */
  contradictions: readonly string[];
  /** Whether the log of the nodes has an order in which every answer in the history is right; null: unknown. */
  explainsHistory: boolean | null;
  /** Cases where the harness did not start nodes as planned, or lost their data. The nodes are not blamed for the effects. */
  mistreatedNodes: readonly string[];
  /** Other differences, which the nodes may have caused. */
  doubts: readonly string[];
}>;

/** A table for display. `notes`: lines below it. */
export type SystemTable = Readonly<{
  heading: string;
  rows: readonly (readonly (string | number)[])[];
  notes?: readonly string[];
}>;

/** The instance in which the nodes violated a guarantee. `sentence` names the guarantee; the table lists the votes. `name` absent: it is its number. */
export type BrokenInstance = SystemTable & Readonly<{ instance: number; name?: string; sentence: string }>;

/** A drawing for the run's page, as a complete SVG document. Null: it cannot be drawn from the record; the notes say why. */
export type SystemDrawing = Readonly<{ heading: string; svg: string | null; notes: readonly string[] }>;

/** System-specific results of a run, derived from the plan and the nodes' files. Plain data except `quorums`. */
export type SystemAudit = Readonly<{
  /** The system and its setting in a few words, for example `fast-flexible, N=5 L=3 R=3 F=4`. */
  title: string;
  /** The sets of nodes that are enough to make progress, with a text description. */
  quorums: QuorumFamily;
  quorumText: string;
  /** Verdicts on the system's internal guarantees, in addition to the checks of the client history. */
  verdicts: readonly NamedVerdict[];
  /** The alarms from the record and from the nodes' files, as readable text. `atMs`: its time, if the node tells it. `isGeneric`: any bug gives these words. */
  alarms: readonly Readonly<{ node: string; message: string; atMs?: number; isGeneric?: boolean }>[];
  findings: readonly AuditFinding[];
  /** The terms that nodes have led, as their logs say (default: none). */
  leaders?: readonly SeenLeader[];
  /** Facts that the run demonstrated about the system, as sentences. */
  evidence: readonly string[];
  /** A table for the summary; null: none. */
  table: SystemTable | null;
  /** The violated guarantee, for display; null: there is none, or the system does not report violations. */
  violation: BrokenInstance | null;
  /** Whether the system promises to serve clients again soon after all faults have been healed. */
  promisesRecovery: boolean;
  /** Whether the exit of a node is a violation. Otherwise the nodes report their bugs by alarms, and an exit has another cause. */
  isExitViolation: boolean;
  /** What link faults hit, for example `single messages`. */
  linkUnit: string;
  /** Whether nodes report a digest of their state, and how many reads they served on leases. */
  hasDigests: boolean;
  countsLeaseReads: boolean;
  /** Null: the nodes report nothing that could contradict the harness. */
  witness: SystemWitness | null;
  /** Properties that could not be checked, because the system does not report the data. */
  notJudged: readonly string[];
  /** More facts for `results.json`. */
  facts: Readonly<Record<string, unknown>>;
}>;

import type { StatedQuorums } from '#definitions';
import type { WantedProof } from '#harness/judge';
import type { RunPlan, TestedSystem } from '#harness/plan';
import type { QuorumSystem } from '#quorums';
import type { ChangeMethod } from './certify/change-over.ts';

/** A system under `quorum certify` or `quorum measure`, with the facts that its plans do not tell. Its plans have its capabilities. */
export type QuorumSubject = StatedQuorums &
  Readonly<{
    tested: TestedSystem;
    /** Its value of `--system`. */
    system: string;
    /** Only for readers of `certificate.json`. */
    isBuiltIn: boolean;
    /** What an answer calls its nodes, such as `your nodes`. */
    nodesWords: string;
    /** What no test of these nodes can show. */
    limits: readonly WantedProof[];
    workload: string;
    /** Whether the audit of its runs has the facts `claims` and `contestedPicks`. */
    logsVotes: boolean;
    /** Whether it brings its own simulator, which works on any machine and plays no scenes. */
    hasOwnSimulator: boolean;
    /** The values of `--set` in a certification: `addedSettings`, those that `--today` implies, and the user's. */
    set: readonly string[];
    addedSettings: readonly string[];
    /** The value of each setting under `set`, with stand-ins for secrets. */
    settings: Readonly<Record<string, string>>;
    /** The options of `run` with which its nodes go on under unsafe quorums, so that a control shows the harm. */
    controlFlags: readonly string[];
    changeMethod: ChangeMethod;
    /** Why its nodes cannot be taken through these settings, with the remedy; null: they can. */
    whyUnchangeable(settings: readonly QuorumSystem[]): string | null;
    /** The quorums with which the nodes of one of its plans start. */
    quorumsOf(plan: RunPlan): QuorumSystem;
    /** The same plan, with other quorums for the same nodes. */
    withQuorums(plan: RunPlan, quorums: QuorumSystem): RunPlan;
  }>;

/** The options of both commands that choose how the nodes are set up. */
export type SubjectOptions = Readonly<Partial<Record<'today' | 'image', string>> & { set?: readonly string[] }>;

import type { Op } from '../history/op.ts';
import type { Verdict } from '../verdict.ts';

/** The hash that a node gave for its state after `applied` entries. */
export type SeenDigest = Readonly<{ node: string; applied: number; digest: string; atMs: number }>;

/** A node has said that it leads. `term` null: its answer had no whole number. `source`: such as `at 3.2 s` or `in line 7 of its log`. */
export type SeenLeader = Readonly<{ node: string; term: number | null; source: string }>;

/** The values of a key as JSON, by the nodes that answered. `again`: of a later round, if they differed. */
export type LocalRead = Readonly<{
  key: string;
  values: Readonly<Record<string, string>>;
  again?: Readonly<Record<string, string>>;
}>;

/**
 * One result of an assertion in a node's code. `declared`: it was only listed. `true` and `false`: its condition when it was reached.
 * `mustHit`: its author expects that it is reached.
 */
export type SeenAssertion = Readonly<{
  node: string;
  message: string;
  kind: 'always' | 'sometimes' | 'reachable' | 'unreachable';
  result: 'declared' | 'true' | 'false';
  mustHit: boolean;
  /** Such as `raft.go:42 in apply`; empty: unknown. */
  place: string;
  /** As JSON; empty: none. */
  details: string;
}>;

/** What the nodes have shown of themselves in a run. An absent part was not asked for. */
export type NodeRecords = Readonly<{
  digests?: readonly SeenDigest[];
  localReads?: readonly LocalRead[];
  leaders?: readonly SeenLeader[];
  assertions?: readonly SeenAssertion[];
}>;

/** All that oracles know about a run. `allowedAssertions`: the messages of those that may fail. */
export type RunRecords = NodeRecords &
  Readonly<{ nodes: readonly string[]; ops: readonly Op[]; allowedAssertions?: readonly string[] }>;

/** Fingerprints are computed from `checker`, so it must never change. `anomaly` is the first sentence of a report. */
export type OracleVerdict = Readonly<{ checker: string; verdict: Verdict & Readonly<{ anomaly?: string }> }>;

/** Judges the records of a run. It has no verdict if its records are absent. */
export type Oracle = (records: RunRecords) => readonly OracleVerdict[];

/** The verdict for a violation, which `name` introduces. */
export function violated(checker: string, name: string, sentence: string): OracleVerdict {
  return { checker, verdict: { kind: 'invalid', evidence: [sentence], anomaly: `${name}: ${sentence}` } };
}

/** The verdict for a property that held. */
export function held(checker: string, sentence: string): OracleVerdict {
  return { checker, verdict: { kind: 'valid', evidence: [sentence] } };
}

/** The verdict for a check that the definition asks for, but that had nothing to compare. */
export function untested(checker: string, reason: string): OracleVerdict {
  return { checker, verdict: { kind: 'unknown', code: 'saw-nothing', reasons: [reason] } };
}

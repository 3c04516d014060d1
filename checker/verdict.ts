import type { ReasonId } from '#foundation';

/**
 * The result of a checker. `invalid` outranks `unknown`, which outranks `valid`; a weaker verdict never hides a
 * stronger one. `evidence` and `reasons` are sentences for people; `details` is for programs and must be JSON.
 */
export type Verdict = VerdictFields &
  (
    | Readonly<{ kind: 'valid'; evidence: readonly string[] }>
    | Readonly<{ kind: 'invalid'; evidence: readonly string[] }>
    | Readonly<{ kind: 'unknown'; reasons: readonly string[] }>
  );

/** What a verdict says to programs. They decide by these fields, and never by its sentences. */
type VerdictFields = Readonly<{
  /** Why the checker gave this verdict. `saw-nothing`: it is `unknown`, because the check could not have failed on what it saw. */
  code?: string;
  /** The id of the reasons for `unknown`. Absent: it is `undecidedChecker`. */
  reasonId?: ReasonId | undefined;
  /** The node that it is about. */
  node?: string;
  /** The instance of the protocol that it is about. */
  instance?: number;
  details?: unknown;
}>;

export type VerdictKind = Verdict['kind'];

const strength: Readonly<Record<VerdictKind, number>> = { valid: 0, unknown: 1, invalid: 2 };

/** The strongest kind of `kinds`; `unknown` when there is none, because nothing was checked. */
export function strongestVerdict(kinds: readonly VerdictKind[]): VerdictKind {
  return (
    kinds.reduce<VerdictKind | undefined>(
      (strongest, kind) => (strongest === undefined || strength[kind] > strength[strongest] ? kind : strongest),
      undefined,
    ) ?? 'unknown'
  );
}

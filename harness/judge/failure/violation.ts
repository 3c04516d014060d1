/** The one identity of a failure. Hunts, nights, `replay`, `shrink` and `retest` all compare violations, and never their sentences. */
import type { NamedVerdict } from '#interfaces';
import type { ViolationFamily } from '../rules.ts';
import { fingerprintOfSentence } from './fingerprint.ts';

/** A sentence. If it tells of an exit with `frames`, then `whole` is that part of it, and `brief` says the same without them. */
export type Told = Readonly<{
  sentence: string;
  exitWords?: Readonly<Record<'whole' | 'brief' | 'frames', string>> | undefined;
}>;

/** One thing that went wrong in a run. A run has a list of them, which `results.json` stores as `symptoms`. Plain data. */
export type Violation = Readonly<{
  /**
   * It is equal in runs that show the same anomaly, or crash at the same place. It has no node, number or line, so a rebuild keeps it.
   * Fingerprints are made from it, so its words must not follow a change of the report.
   */
  kind: string;
  /** The kinds that earlier releases gave it. Suites and stored runs may still have them (default: none). */
  earlierKinds?: readonly string[];
  family: ViolationFamily;
  sentence: string;
  exitWords?: Told['exitWords'];
  /** Its `failedCheck`, as if it were the only violation. */
  check: string;
  /** The functions or the message that point to one place in the program. Null: there are none. Absent: an earlier release stored it. */
  place?: string | null;
  /** The time from which the run shows it; null: only its end does. */
  atMs: number | null;
  /** The node that has failed. Absent: it is not about a single node. */
  node?: string;
  /** The indexes in the history at which its operations begin (default: none). */
  operations?: readonly number[];
  claim?: NamedVerdict['verdict']['claim'];
  /** The sorts of the faults that came before it, as `triggerSorts` names them, and `race` if its run held threads. Absent: an earlier release stored it. */
  after?: readonly string[];
  /** Whether a node has ended by itself while it started again (default: false). */
  isAtStart?: boolean;
  /** Whether it is a message of a check that the user wrote. Each is a rule of its own, so no other violation excuses it (default: false). */
  isCustom?: boolean;
}>;

/** A violation that a command looks for. `isAnyFailedStart`: lost data leaves any garbage, and a node has other words for each kind of it. */
export type WantedViolation = Pick<Violation, 'kind' | 'check' | 'place'> & Readonly<{ isAnyFailedStart?: boolean }>;

/** Whether a violation of some run is the wanted one. Earlier releases had other kinds, so only the check can be compared with theirs. */
export function isSameViolation(wanted: WantedViolation, other: Violation): boolean {
  if (wanted.kind === other.kind || (wanted.isAnyFailedStart === true && other.isAtStart === true)) return true;
  if (!saysLittle(wanted) && other.earlierKinds?.includes(wanted.kind) === true) return true;
  return wanted.place === undefined && fingerprintOfSentence(wanted.check) === fingerprintOfSentence(other.check);
}

/** Equal for runs whose first violation has the same kind. The built-in node's simulator has no kinds, and only gives a fingerprint. */
export function failureKey({
  fingerprint,
  kind = '',
}: Readonly<{ fingerprint: string | null; kind?: string }>): string {
  return kind === '' ? String(fingerprint) : kind;
}

/** Whether many bugs look like this one, as with a lost write. Then only its trigger tells it from them. */
export function saysLittle({ place = null }: Pick<Violation, 'place'>): boolean {
  return place === null;
}

/** Whether it is a start that fails only after the loss of unsynced data. That leaves any garbage, so one such bug has many messages. */
export function isDamagedStart(
  { isAtStart }: Pick<Violation, 'isAtStart'>,
  explained: Readonly<{ needsDataLoss?: boolean }> | null | undefined,
): boolean {
  return isAtStart === true && explained?.needsDataLoss === true;
}

/** Wrong data is the usual consequence of wrong data, and of two leaders. A crash excuses no wrong answer, and nothing excuses a crash. */
export function mayFollow({ family, isCustom = false }: Violation, cause: Violation): boolean {
  return family === 'data' && !isCustom && ['data', 'leaders'].includes(cause.family);
}

import type { ErrorKind } from '#checker';
import type { PromisedTime } from './promised-times.ts';

/**
 * Attempts that all failed. `sinceMs`: the start of the first, if that is known. `forMs`: from there to the start of the
 * last. `nodes`: where they were sent. `hasEnded`: a later attempt has succeeded (default: false).
 */
export type Failures = Readonly<{
  sinceMs?: number | undefined;
  forMs: number;
  attempts: number;
  nodes: readonly string[];
  lastError: string;
  lastErrorKind?: ErrorKind | undefined;
  hasEnded?: true;
}>;

/** What was not served. */
export type Unserved = Readonly<
  // These follow the end of all faults. `final reads` is only for runs that try no writes then.
  | { what: 'writes' | 'answers' | 'ready' | 'final reads' }
  /** `name`: the kind, as the report has it. `node`: the one that has lost it, if others have not. */
  | { what: 'operation'; name: string; f: string; request?: string; node?: string | undefined }
  /** Each start of a node has failed. `status`: how the last one ended. */
  | { what: 'starts'; status: string }
  /** A connected quorum took no write while the `faults` stayed as they were. */
  | { what: 'failover'; faults: readonly string[] }
  /**
   * A quorum took no write whenever the nodes of `without` were taken away, so that it needed those of `reliedOn`. `lastMs`: the length
   * of the last absence, which is the only long one. `isCured`: a write has succeeded in it.
   */
  | {
      what: 'reliance';
      reliedOn: readonly string[];
      without: readonly string[];
      by: 'pause' | 'partition';
      lastMs: number;
      isCured: boolean;
    }
  /** The nodes only passed packets to each other. */
  | { what: 'messages'; isCut: boolean }
>;

/** A reason why a healthy cluster could show the same. `judgeOutage` has the words for each. */
export type OutageDoubt = 'may-fail' | 'few-attempts' | 'never-worked' | 'may-follow' | 'few-writes' | 'members';

/** Who did not serve what, since when, and which doubt remains. `time`: the one that applies; absent: none does, or the plan has none. */
export type Outage = Failures & Unserved & Readonly<{ doubt: OutageDoubt | null; time?: PromisedTime | undefined }>;

import type { Op } from '#checker';
import type { NamedVerdict } from './audit.ts';
import type { Clock } from './clock.ts';
import type { Exit } from './cluster.ts';

/** A run asks for the check that a definition has under `eventually`. `ops`: the lines that the check gets. `directory`: of the run. */
export type FinalCheckRequest = Readonly<{
  ops: readonly Op[];
  directory: string;
  clock: Clock;
  signal: AbortSignal;
  /** Whether an attempt ends the repetition. */
  hasPassed: (end: CommandEnd) => boolean;
  /** Asks for one attempt at once, and names its files. Absent: the check is repeated until it passes. */
  trial?: string;
  /** Whether that trial is repeated too (default: false). */
  isPatient?: boolean;
}>;

/** How a command has ended, and what it has printed. */
export type CommandEnd = Readonly<{ exit: Exit; stdout: string; stderr: string }>;

/** `last`: the last attempt of a check; null: that did not end. `output`: the file of the run with the output of that attempt. */
export type CheckAttempts = Readonly<{ attempts: number; waitedMs: number; last: CommandEnd | null; output: string }>;

/** What a run has learned about the check itself. */
export type CheckTest = Readonly<{
  /** Its attempt before the first operation, with an empty history; null: that did not end. */
  first: CommandEnd | null;
  /** Whether it has passed, and then failed when it was called again at once. Such a check changes what it looks at (default: false). */
  isSingleUse?: boolean;
  /** `noticed`: the sabotage that made it fail; null: none did. `hasStatus`: it then had a status other than 0. Absent: none was tried. */
  sabotage?: Readonly<{ noticed: string | null; hasStatus: boolean }>;
}>;

/** What a run stores of that check. `skipped`: why it has no result. */
export type SeenFinalCheck =
  | Readonly<{ skipped: string }>
  | (CheckAttempts &
      Readonly<{
        /** Null: the check itself was not tested, so its status alone decides. */
        test: CheckTest | null;
        /** Present if the output gives others, now that its secrets are hidden. */
        verdicts?: readonly NamedVerdict[];
      }>);

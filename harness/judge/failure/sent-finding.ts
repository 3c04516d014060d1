import { type ReasonId } from '#foundation';
import type { KnownBug } from '#interfaces';
import type { BuildDifference } from '../build-difference.ts';
import type { Told } from './violation.ts';

/** Whether a violation needs attention. `known`: a suite lists it. `baseline`: the baseline has it too. Plain data. */
export type Standing = Readonly<{
  is: 'new' | 'undecided' | 'known' | 'baseline';
  /** The entry of the suite that covers it. */
  knownAs?: string;
  /** What runs have shown about that, as a part of a sentence. Absent: none were needed. */
  evidence?: string;
  /** Why it is undecided (default: `undecidedFinding`). */
  reasonId?: ReasonId | undefined;
  /** The first one between its run and that of the baseline, before the violation. Absent: the two were not compared. */
  difference?: Exclude<BuildDifference, { kind: 'unknown' }>;
}>;

/** One finding of a command. `directory`: that of its run. `reproduce`: the command that repeats it. */
export type SentFinding = Readonly<{
  /** That of the entry of the suite that covers it, or else its own. */
  fingerprint: string;
  /** Its own fingerprint, and the others that name it under `known`. Absent: it has only `fingerprint`, as in a hunt of the built-in node. */
  names?: Readonly<{ own: string; aliases: readonly string[] }>;
  /** Whether experiments have shown the trigger that its own fingerprint names. Otherwise that names all earlier faults (default: false). */
  isExplained?: boolean;
  /** Whether it is wrong data, which is the usual consequence of other wrong data in its run (default: false). */
  isWrongData?: boolean;
  /** Why it counts as it does, as a sentence (default: its fingerprint says it all). */
  evidence?: string;
  /** `undecided`: it may or may not be a known one. `baseline`: the baseline of its hunt has it too. Absent: its fingerprint decides. */
  standing?: Standing['is'];
  /** The entry of the definition that covers it. Absent: none does, but one of the suite may. */
  entry?: KnownBug;
  /** The subjects that its runs could not show, because they failed (default: not known). */
  hinders?: readonly string[];
  sentence: string;
  exitWords?: Told['exitWords'];
  directory: string | null;
  reproduce: string;
}>;

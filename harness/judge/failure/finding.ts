import type { KnownBug } from '#interfaces';
import type { Standing, Told } from './violation.ts';

/**
 * A violation with its fingerprint, its standing and the run that shows it. Runs, hunts and retests give this record to `verdictOf` and to
 * their night, whose ledger keeps it. Each part adds what it knows, and none converts it. Plain data.
 */
export type Finding = Told &
  Pick<Standing, 'evidence' | 'reasonId'> &
  Readonly<{
    /** That of the entry of the suite that covers it, or else its own. */
    fingerprint: string;
    /** Its own fingerprint, and the others that name it under `known`. Absent: it has only `fingerprint`, as in a hunt of the built-in node. */
    names?: Readonly<{ own: string; aliases: readonly string[] }>;
    /** Whether experiments have shown the trigger that its own fingerprint names. Otherwise that names all earlier faults (default: false). */
    isExplained?: boolean;
    /** How easily it has shown in experiments, for its entry of `known`. Absent: that was not measured. */
    fails?: string;
    /** Whether it is wrong data, which is the usual consequence of other wrong data in its run (default: false). */
    isWrongData?: boolean;
    /** Absent: it is new, unless the suite of a night lists its fingerprint. */
    standing?: Standing['is'];
    /** The entry of the definition that covers it. Absent: none does, but one of the suite may. */
    entry?: KnownBug;
    /** The subjects that its runs could not show, because they failed (default: not known). */
    hinders?: readonly string[];
    /** That of its run. Null: there is none. */
    directory: string | null;
    /** The command that repeats it. */
    reproduce: string;
  }>;

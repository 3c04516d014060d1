/** Suites and definitions list fingerprints under `known`. Those that any release has printed for a violation still have to match it. */

import { createHash } from 'node:crypto';
import { gistOfLine, maskedText } from '#foundation';
import { raceSort } from '#nemesis';
import type { ThreadStack } from '#simulator';

/** What the judge has made the kind of a violation from. */
export type KindSource = Readonly<{
  /** Without the role. */
  kind: string;
  /** Only for an alarm or a crash. */
  report?:
    | Readonly<{
        message: string;
        /** The kind that another message would give, if no sanitizer wrote it. */
        kindOf: (message: string) => string;
        /** The kind without the sanitizer. */
        plainKind: string;
        /** Only for the report of a sanitizer. `sort`: `crash`, or the row of a report in a log. `status`: that of the exit. */
        ofSanitizer?: Readonly<{ sort: string; status?: string }> | undefined;
      }>
    | undefined;
  /** Only for a deadlock. */
  threads?: readonly ThreadStack[] | undefined;
}>;

/** The other kinds that a violation has had. `inRole` puts the role of its node before a kind. */
export function kindAliases(
  { kind, report, threads = [] }: KindSource,
  nodes: readonly string[],
  inRole: (kind: string) => string,
): readonly string[] {
  const kinds = [kind];
  // A deadlock of Java's monitors had no place.
  if (threads.some(({ waitsFor }) => waitsFor === 'a monitor')) kinds.push('stuck');
  // A hexadecimal number such as `e` was taken for a word, and a sanitizer's report for any other crash.
  if (report !== undefined) kinds.push(report.plainKind, report.kindOf(report.message));
  // Before that, the stack of such a report was not read.
  if (report?.ofSanitizer !== undefined) {
    const { sort, status = '' } = report.ofSanitizer;
    kinds.push(`${sort} ${maskedText(gistOfLine(report.message), nodes) || status}`);
  }
  // Kinds had no role.
  return [...new Set([...kinds, ...kinds.map(inRole)])].filter((one) => one !== inRole(kind));
}

/** The first fingerprints covered every violation of one check. `check`: the `fingerprintOfSentence` of that check. */
export function checkAlias(check: string, system: string | null): string {
  return createHash('sha256')
    .update(`${system ?? ''} ${check}`)
    .digest('hex')
    .slice(0, 12);
}

/** The other sorts that fingerprints have had for a sort of trigger. The failures of `stall:code` had that of all stalls. */
export function sortAliases(sort: string, { hasOnlyStalls }: Readonly<{ hasOnlyStalls: boolean }>): readonly string[] {
  return sort === raceSort && hasOnlyStalls ? ['network'] : [];
}

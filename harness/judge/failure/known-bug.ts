/** An entry of `known`. A definition and the suite of a night list them in the same way. */

import * as z from 'zod/mini';
import { UsageError } from '#foundation';
import { is } from '#harness/plan';
import type { KnownBug } from '#interfaces';
import { easePattern, parseEase } from './ease.ts';

export type WrittenKnownBug = Readonly<{
  fingerprint: string;
  fails?: string | undefined;
  ticket?: string | undefined;
  until?: string | undefined;
}>;

const date = is.scalar(
  (given) => {
    if (z.regexes.date.test(given)) return given;
    throw new UsageError(`"${given}" is not a date; write year, month and day, such as 2027-01-31.`);
  },
  { type: 'string', pattern: String.raw`^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$`, label: 'date' },
);

const ease = is.scalar(
  (given) => {
    if (parseEase(given) !== null) return given;
    throw new UsageError(`"${given}" is not a rate with steps; copy it from the report, such as "2/9 after kill".`);
  },
  { type: 'string', pattern: easePattern.source, label: 'text' },
);

export const knownBugSchema: is.Schema<WrittenKnownBug> = is.fields({
  fingerprint: is.required(is.text, 'Copy it from the report of a hunt, a nightly run or a retest.'),
  fails: is.optional(
    ease,
    'How easily the bug has shown, as the report has it. The entry then covers no failure that comes from easier steps, or much more often.',
  ),
  ticket: is.optional(is.text, 'Where the finding is tracked.'),
  until: is.optional(date, 'The last day on which it is suppressed, such as `2027-01-31`.'),
});

export function knownBugOf({ fingerprint, fails, ticket = '', until }: WrittenKnownBug): KnownBug {
  return { fingerprint, ticket, until: until ?? null, ...(fails !== undefined && { fails }) };
}

/** `now`: a time in the format of ISO 8601. */
export function isExpired({ until }: KnownBug, now: string): boolean {
  return until !== null && until < now.slice(0, until.length);
}

/** The entry as a line of YAML that can be pasted under `known`. */
export function knownEntryLine({ fingerprint, fails }: WrittenKnownBug, sentence?: string): string {
  const comment = sentence === undefined ? '' : `   # ${sentence.replaceAll('\n', ' ')}`;
  return `- { fingerprint: "${fingerprint}"${fails === undefined ? '' : `, fails: "${fails}"`} }${comment}`;
}

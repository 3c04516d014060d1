/** Whether the violations of different runs come from one bug. */

import type { Violation } from '#harness/judge';
import { fingerprintOfSentence } from '#harness/judge';

/** A violation that a command looks for. `isAnyFailedStart`: lost data leaves any garbage, and a node has other words for each kind of it. */
export type WantedViolation = Pick<Violation, 'kind' | 'check' | 'place' | 'isRough'> &
  Readonly<{ isAnyFailedStart?: boolean }>;

/** Whether a violation of some run is the wanted one. */
export function isSameViolation(wanted: WantedViolation, other: Violation): boolean {
  if (wanted.kind === other.kind || (wanted.isAnyFailedStart === true && other.isAtStart === true)) return true;
  if (!saysLittle(wanted) && other.aliases?.includes(wanted.kind) === true) return true;
  return wanted.isRough === true && fingerprintOfSentence(wanted.check) === fingerprintOfSentence(other.check);
}

/** Whether both are reports with the same words from the same function. One bug is often reached from several callers. */
export function isSameSite(one: Violation, other: Violation): boolean {
  const [own, theirs] = [one, other].map(({ family, kind, place }) =>
    family === 'report' && place && kind.endsWith(` in ${place}`)
      ? kind.slice(0, -place.length) + place.split(' < ')[0]
      : null,
  );
  return own !== null && own === theirs;
}

/** Equal for runs whose first violation has the same kind. The built-in node's simulator has no kinds, and only gives a fingerprint. */
export function failureKey({
  fingerprint,
  kind = '',
}: Readonly<{ fingerprint: string | null; kind?: string }>): string {
  return kind === '' ? String(fingerprint) : kind;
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

/** Whether many bugs look like this one, as with a lost write. Then only its trigger tells it from them. */
export function saysLittle({ place }: Pick<Violation, 'place'>): boolean {
  return place === null;
}

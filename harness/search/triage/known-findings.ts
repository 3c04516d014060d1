/** Which violations an entry of `known` covers. */

import { type Ease, fingerprintOf, fingerprintsOf, type Violation } from '#harness/judge';
import { heldFunctions } from '#harness/plan';
import { raceSort, shortName, tellingSorts } from '#nemesis';
import { saysLittle } from '../lab/related-violations.ts';

/** The sort of trigger of a violation that comes without any fault. */
export const noFault = 'no-fault';

/**
 * The fingerprint that a suite should list, such as `3fa2c1d09b7e` for a crash, or `81d0c2e4aa57-power` for a lost write. `needs`: the sorts
 * of faults that experiments have shown to be needed. Without them, the trigger may be any fault that came before the violation.
 */
export function fingerprintToList(violation: Violation, system: string | null, needs?: readonly string[]): string {
  const own = fingerprintOf(violation, system);
  return saysLittle(violation) ? `${own}-${triggerOf(violation, needs).join('+')}` : own;
}

/** The sorts of trigger that the fingerprint of a violation names. */
export function triggerOf({ after = [] }: Pick<Violation, 'after'>, needs?: readonly string[]): readonly string[] {
  const sorts = needs === undefined ? after.toSorted() : tellingSorts(needs);
  return sorts.length === 0 ? [noFault] : sorts;
}

export function hasTrigger(fingerprint: string): boolean {
  return fingerprint.includes('-');
}

/** An entry of `known`. It covers a violation only with one of these `sorts` of trigger; null: with any. `eases`: the `fails` of all entries with that fingerprint, if they have to be compared. */
export type KnownEntry = Readonly<{ fingerprint: string; sorts: readonly string[] | null; eases?: readonly Ease[] }>;

/** The `needs` of an explanation, with one sort for each function of a race. */
export function exactNeeds({
  needs,
  racing,
}: Partial<Readonly<Record<'needs' | 'racing', readonly string[]>>> = {}): readonly string[] | undefined {
  const names = heldFunctions(racing ?? 'all');
  if (names === 'all') return needs;
  // Fingerprints stand in lists, in YAML and in commands.
  const own = names.map((name) => [raceSort, ...(shortName(name).match(/[\p{L}\p{N}_]+/gu) ?? [])].join('.'));
  return needs?.flatMap((sort) => (sort === raceSort ? own : sort));
}

/** The sort without the function of a race. */
export function plainSort(sort: string): string {
  return sort.startsWith(`${raceSort}.`) ? raceSort : sort;
}

/** The entries that may cover a violation, the most exact first. One whose trigger did not come before the violation cannot. Pure. */
export function entriesFor(
  violation: Violation,
  system: string | null,
  known: readonly string[],
): readonly KnownEntry[] {
  const own = fingerprintsOf(violation, system);
  const possible = [noFault, ...(violation.after ?? [])];
  const withTrigger = known
    .filter((fingerprint) => own.some((one) => fingerprint.startsWith(`${one}-`)))
    .map((fingerprint) => ({ fingerprint, sorts: fingerprint.slice(fingerprint.indexOf('-') + 1).split('+') }))
    .filter(({ sorts }) => sorts.some((sort) => possible.includes(plainSort(sort))));
  const plain = own.filter((fingerprint) => known.includes(fingerprint));
  return [...withTrigger, ...plain.map((fingerprint) => ({ fingerprint, sorts: null }))];
}

/** Why an entry that has covered this crash in an earlier release no longer does, as a part of a sentence. Undefined: there is none. Pure. */
export function renewalOf(
  { lapsedKinds = [] }: Violation,
  system: string | null,
  known: readonly string[],
): string | undefined {
  const lapsed = lapsedKinds.map((kind) => fingerprintOf({ kind }, system));
  const entry = known.find((fingerprint) => lapsed.some((one) => fingerprint.startsWith(one)));
  return entry && `the entry ${entry} of "known" names no error, so it covers no crash: renew it`;
}

import { createHash } from 'node:crypto';
import { checkAlias } from '#upgrade';
import type { Violation } from './violation.ts';

/** The short name of a violation, by which a suite lists it as known. `system`: null for the built-in node. */
export function fingerprintOf({ kind }: Readonly<{ kind: string }>, system: string | null): string {
  return shortHash(JSON.stringify([system, kind]));
}

/** All fingerprints that name a violation under `known`. Its own comes first. */
export function fingerprintsOf(
  { kind, aliases = [], check }: Pick<Violation, 'kind' | 'aliases' | 'check'>,
  system: string | null,
): readonly string[] {
  const ofKinds = [kind, ...aliases].map((one) => fingerprintOf({ kind: one }, system));
  return [...ofKinds, checkAlias(fingerprintOfSentence(check), system)];
}

/** The name of the system of a plan, as fingerprints have it. */
export function systemOfPlan(plan: object): string | null {
  return (plan as Readonly<{ system?: Readonly<{ name: string }> }>).system?.name ?? null;
}

/**
 * Identifies the kind of a violation by its sentence, without keys, values, numbers and the names of nodes. Duplicates are
 * reported once.
 */
export function fingerprintOfSentence(sentence: string): string {
  const words = sentence
    .replaceAll(/"(?:\\.|[^"\\])*"/g, 'v')
    .replaceAll(/\([^()]*\)/g, '')
    .replaceAll(/\b[a-z]+\d+\b/gi, 'n')
    .replaceAll(/\b(?:null|true|false|-?\d+(?:\.\d+)?)\b/g, 'v')
    .replaceAll(/(?:\bv\b[\s,to]*)+/g, 'v ')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return shortHash(words);
}

function shortHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

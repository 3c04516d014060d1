import { createHash } from 'node:crypto';

/** The short name of a violation, by which a suite lists it as known. `system`: null for the built-in node. */
export function fingerprintOf({ kind }: Readonly<{ kind: string }>, system: string | null): string {
  return shortHash(JSON.stringify([system, kind]));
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

/** The fingerprint that earlier releases printed, and that suites may still list. It covers every violation of one `failedCheck`. */
export function fingerprintOfCheck(check: string, system: string | null): string {
  return shortHash(`${system ?? ''} ${fingerprintOfSentence(check)}`);
}

function shortHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

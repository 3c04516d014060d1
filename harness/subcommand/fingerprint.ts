import { createHash } from 'node:crypto';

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

/**
 * Identifies the violation of a run by its system and by the check that failed (`failedCheck`). The details are left out, because one bug
 * shows in many ways, such as a stale read in one run and a lost write in the next. `system`: null for the built-in node.
 */
export function fingerprintOfRun(check: string, system: string | null): string {
  return fingerprintInSystem(fingerprintOfSentence(check), system);
}

/** The same, from the fingerprint of the check. */
export function fingerprintInSystem(ofCheck: string, system: string | null): string {
  return shortHash(`${system ?? ''} ${ofCheck}`);
}

function shortHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

import { kindOfWord } from '../fault-kinds.ts';

/** Faults that differ only in how a node ends, or in when it joins again, are one family. Every other fault and action is its own. */
const families: Readonly<Record<string, string>> = {
  kill: 'down',
  stop: 'down',
  power: 'down',
  crash: 'down',
  'remove-member': 'members',
  'replace-member': 'members',
};

/** These change little at the moment of another step. */
const slowing: readonly string[] = ['link', 'stall', 'clock', 'delay', 'error'];

/** The family of an entry of `--nemesis`. */
export function familyOf(entry: string): string {
  const word = entry.trim().replace(/[:@=+].*/s, '');
  return kindOfWord(word) === null ? word : (families[word] ?? word);
}

/** Whether a family takes nodes out of the quorums at once. */
export function isRemoving(family: string): boolean {
  return ['partition', 'down', 'pause'].includes(family);
}

/** How often a family is drawn, compared with the others. */
export function weightOfFamily(family: string): number {
  return slowing.includes(family) ? 1 : ['partition', 'down'].includes(family) ? 6 : 4;
}

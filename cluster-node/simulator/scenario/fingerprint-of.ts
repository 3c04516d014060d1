import type { SimJudge } from './sim-outcome.ts';

/** The text of a round from `roundWords`. Its owner and step, and whether there is a round, do not matter. */
const namedRounds =
  /\bround \d+ of (?:[a-z][a-z0-9-]*|\?)(?:, (?:fast|recovery|coordinated recovery)\b)?|\bno round\b/g;

/** Fingerprints are stored and compared. A reworded message needs an entry here: its words, and those of its fingerprint. */
const storedWords: readonly (readonly [RegExp, string])[] = [
  [/^node considers (.+?) chosen in instance/, 'node takes $1 for chosen in instance'],
  [/^node diverges from the other nodes/, 'node is in another state than others'],
  [/^node restarts with (the promise of round #), but/, 'node starts again with $1, and'],
  [/^node restarts with (the votes of # instances), but/, 'node starts again with $1 and'],
];

/**
 * Identifies the kind of a violation. It is equal for runs that fail in the same way with other commands, names,
 * numbers and times. Texts about stalls and histories are too specific, so only their kind counts.
 */
export function fingerprintOf(judge: SimJudge, message: string, names: readonly string[]): string {
  if (judge === 'stall' || judge === 'linearizability' || judge === 'transactions') return judge;
  const withoutNames = names.reduce(
    (text, name) => text.replaceAll(new RegExp(`\\b${escaped(name)}\\b`, 'g'), 'node'),
    withoutCommands(message).replaceAll(namedRounds, 'round #'),
  );
  const words = withoutNames
    .replaceAll(/node \d+/g, 'node')
    .replaceAll(/\{.*\}/g, '…')
    .replaceAll(/\d+(?:\.\d+)?/g, '#');
  const stored = storedWords.reduce((text, [current, earlier]) => text.replace(current, earlier), words);
  return `${judge}: ${judge === 'picking' ? withoutSender(stored) : stored}`;
}

/** Stored fingerprints of picking violations do not begin with the name of the sender. */
function withoutSender(words: string): string {
  return words
    .replace(/^node sends (.+?) in round #, instance #, though/, '$1 is sent in round #, instance #, though')
    .replace(/^node sends two values/, 'two contents')
    .replace(/^node sends (?:a )?/, '');
}

/** Commands are JSON lists, and transactions contain nested lists. */
function withoutCommands(text: string): string {
  let rest = '';
  let depth = 0;
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|[^]/g)) {
    if (token === '[') depth += 1;
    else if (token === ']' && depth > 0) depth -= 1;
    else if (depth === 0) rest += token;
    if (token === '[' && depth === 1) rest += 'v';
  }
  return rest;
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
}

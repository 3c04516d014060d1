import type { SimJudge } from './sim-outcome.ts';

/** The text of a round from `roundWords`. Its owner and step, and whether there is a round, do not matter. */
const namedRounds =
  /\bround \d+ of (?:[a-z][a-z0-9-]*|\?)(?:, (?:fast|recovery|coordinated recovery)\b)?|\bno round\b/g;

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
  return `${judge}: ${words}`;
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

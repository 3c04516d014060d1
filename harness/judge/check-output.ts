/** Reads what the command of `eventually` has printed. */

import type { CommandEnd } from '#interfaces';
import { sureCrashLineOf } from './command-crash.ts';
import { messageWords } from './stable-words.ts';

/** The beginning of a violation that names its operations. */
export const naming: RegExp = /^ops? (\d+(?:, ?\d+)*): *(?=\S)/;
export const lineLengthMax = 300;

/** Whether an attempt has ended well, and has named no violation. A pipeline has status 0 if only its last command succeeds. */
export function hasCheckPassed(end: CommandEnd): boolean {
  return hasEndedWell(end) && !linesOf(end.stdout).some((line) => naming.test(line));
}

/** Whether an attempt has ended with status 0, and no part of it has crashed. */
export function hasEndedWell(end: CommandEnd): boolean {
  return 'code' in end.exit && end.exit.code === 0 && sureCrashLineOf(end) === null;
}

/** A line of `last` that is unlike all lines of the attempt with an empty history, so that it may be a violation; null: there is none. */
export function newLineOf(last: CommandEnd | null, first: CommandEnd | null, nodes: readonly string[]): string | null {
  const notes = new Set(linesOf(first?.stdout ?? '').map((line) => messageWords(line, nodes)));
  return linesOf(last?.stdout ?? '').find((line) => !notes.has(messageWords(line, nodes))) ?? null;
}

export function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim().slice(0, lineLengthMax) || []);
}

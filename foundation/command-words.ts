import { split } from 'shlex';
import { UsageError } from './operating-error.ts';

/**
 * Splits a command into words by the quotes and backslashes of a shell, and expands nothing. It reads what `shellQuoted` writes.
 * @throws UsageError if a quote is not closed, or a backslash ends the command
 */
export function commandWords(command: string): readonly string[] {
  try {
    return split(command);
  } catch {
    throw new UsageError(
      'a quote is not closed, or a backslash comes last; close the quote, or put a backslash before a character that you mean literally.',
    );
  }
}

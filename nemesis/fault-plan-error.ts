import { nearestWord } from '#foundation';

/** An error in `--nemesis` or the fault schedule: one line for the user, with exit status 254. */
export class FaultPlanError extends Error {
  override readonly name = 'FaultPlanError';
  readonly code = 'USAGE';
}

export function unknownWord(what: string, word: string, known: readonly string[]): FaultPlanError {
  const nearest = nearestWord(word, known) ?? known[0] ?? '';
  return new FaultPlanError(`unknown ${what} "${word}"; did you mean "${nearest}"? Known: ${known.join(', ')}.`);
}

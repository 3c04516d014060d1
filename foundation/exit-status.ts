import { invariant } from './invariant.ts';

/** Jepsen's codes. `usage`: wrong usage or a plan that makes no sense; `failed`: the harness itself failed. */
export const exitStatus = { valid: 0, invalid: 1, unknown: 2, usage: 254, failed: 255 } as const;

/** How one run ended. */
export type RunOutcome = Exclude<keyof typeof exitStatus, 'usage'>;

const strength: Readonly<Record<RunOutcome, number>> = { valid: 0, unknown: 1, failed: 2, invalid: 3 };

/** The outcome of several runs: invalid > failed > unknown > valid; `unknown` when nothing ran. */
export function strongestOutcome(outcomes: readonly RunOutcome[]): RunOutcome {
  const [strongest = 'unknown'] = outcomes.toSorted((a, b) => strength[b] - strength[a]);
  // checked again without the table, so that a bug in the table cannot hide an invalid run
  invariant(strongest === 'invalid' || !outcomes.includes('invalid'), 'an invalid run takes precedence', { outcomes });
  invariant(
    strongest !== 'valid' || outcomes.every((outcome) => outcome === 'valid'),
    'the outcome is valid only if every run is valid',
    { outcomes },
  );
  return strongest;
}

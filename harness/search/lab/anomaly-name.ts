import type { Judgement } from '#harness/judge';

/** The code of the first violation that a checker has found; null: there is none, or it has no code. */
export function anomalyName({ facts }: Pick<Judgement, 'facts'>): string | null {
  return facts.verdicts.find(({ verdict }) => verdict.kind === 'invalid')?.verdict.code ?? null;
}

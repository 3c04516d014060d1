import type { Judgement } from '#harness/judge';

/** The rule that made a run of a hunt `unknown`. */
export function unknownKind({ findings }: Pick<Judgement, 'findings'>): string {
  return findings.find(({ verdict, subject }) => verdict === 'unknown' && subject === undefined)?.row ?? '';
}

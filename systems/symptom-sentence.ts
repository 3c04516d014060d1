import type { Judgement } from '#harness/judge';
import type { PublishedBug } from './published-bug.ts';

/** What the results of a run say about its violations. */
type Violations = Readonly<{
  symptoms?: readonly Readonly<{ sentence: string }>[];
  findings: readonly Pick<Judgement['findings'][number], 'verdict' | 'sentence'>[];
}>;

/** The violation of a run that shows the symptom of a bug, even if another one came first; null: there is none. */
export function symptomSentence(
  bug: Pick<PublishedBug, 'symptoms'>,
  { symptoms = [], findings }: Violations,
): string | null {
  const violations = [...symptoms, ...findings.filter(({ verdict }) => verdict === 'invalid')];
  return violations.find(({ sentence }) => bug.symptoms.some((text) => sentence.includes(text)))?.sentence ?? null;
}

import type { AnswerTime } from './answer-time.ts';
import type { Certificate } from './certificate.ts';

/** Describes the measured effect of the change on the path that writes take in each setting. Empty unless both were measured. */
export function measuredSentences({
  measured,
  today,
  candidate,
}: Pick<Certificate, 'measured' | 'today' | 'candidate'>): readonly string[] {
  const [old, next] = [today, candidate].map((name) => {
    const paths = measured.filter(({ setting }) => setting === name);
    return paths.find(({ path }) => path === 'fast') ?? paths[0];
  });
  if (old === undefined || next === undefined) return [];
  return [
    `Measured with one client: a write takes ${next.medianMs.toFixed(1)} ms on the new ${next.path} path, and ${old.medianMs.toFixed(1)} ms on today's ${old.path} path.`,
    `Measured under load: ${Math.round(next.writesPerSecond.median)} writes per second, and ${Math.round(old.writesPerSecond.median)} today. ${throughputChange(old, next)}`,
  ];
}

function throughputChange({ writesPerSecond: old, runs }: AnswerTime, { writesPerSecond: next }: AnswerTime): string {
  if (runs < 2) return 'One run is not enough to tell a difference from noise.';
  if (next.most < old.least) return 'The new quorums were slower in every run.';
  return next.least > old.most
    ? 'The new quorums were faster in every run.'
    : 'The runs overlap, so this may be noise.';
}

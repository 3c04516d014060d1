import type { Violation } from '#harness/judge';
import type { Trial } from '../certificate.ts';

/** A trial with violations of these families and kinds, the worst first. */
export function failedTrial(...found: readonly (readonly [Violation['family'], string])[]): Trial {
  const violations = found.map(([family, kind]) => ({
    family,
    kind,
    sentence: kind,
    check: kind,
    place: null,
    atMs: null,
  }));
  return { what: 'a test', command: '', verdict: 'invalid', sentence: violations[0]?.sentence ?? '', violations };
}

/** A trial whose only violations are crashes at these places. */
export function crashedTrial(...places: readonly string[]): Trial {
  const trial = failedTrial(...places.map((place) => ['report', place] as const));
  const violations = (trial.violations ?? []).map((one) => ({ ...one, place: one.kind }));
  return { ...trial, violations, hasOnlyCrashes: true };
}

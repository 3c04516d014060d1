import type { Violation } from '../violation.ts';

/** A violation for tests. Only one of the family `report` has a place. */
export function violationOfKind(
  kind: string,
  family: Violation['family'] = 'data',
  after: readonly string[] = [],
): Violation {
  return { kind, family, sentence: kind, check: family, place: family === 'report' ? kind : null, atMs: 1, after };
}

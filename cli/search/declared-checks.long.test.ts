import { describe, test } from 'vitest';
import { declaredChecks, expectStatus } from '../testing/declared-checks.ts';

// The acceptance case `declared-checks` has the other keys, and the correct stores. No sample is refused, so a refusal would show a wrong definition.
const samples = Object.entries(declaredChecks).flatMap(([name, { sample }]) =>
  sample === undefined ? [] : [[name, sample] as const],
);

describe('a broken store does not pass', { tags: ['simulator', 'python3'] }, () => {
  test.for(samples)('%s, hidden as "%s"', ([name, hiding]) => expectStatus(name, { hasBug: true, hiding }, [1, 2]));
});

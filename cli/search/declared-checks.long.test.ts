import { describe, test } from 'vitest';
import { declaredChecks, expectStatus } from '../testing/declared-checks.ts';

// One row of each key. The acceptance case `declared-checks` has all rows, and the controls. No sample is refused, so a
// refusal would show a wrong definition.
const samples = Object.entries(declaredChecks).map(([name, { sample }]) => [name, sample] as const);

describe('a broken store does not pass', { tags: ['simulator', 'python3'] }, () => {
  test.for(samples)('%s, hidden as "%s"', ([name, hiding]) => expectStatus(name, { hasBug: true, hiding }, [1, 2]));
});

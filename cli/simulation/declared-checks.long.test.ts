import { describe, test } from 'vitest';
import { isSupervisorAbsent } from '../../harness/environments/supervised/testing/simulate.ts';
import { declaredChecks, expectStatus, notPassed } from '../testing/declared-checks.ts';

// One row of each key. The acceptance case `declared-checks` has all rows, and the controls.
const samples = Object.entries(declaredChecks).map(([name, { sample }]) => [name, sample] as const);

describe.skipIf(isSupervisorAbsent)('a broken store does not pass', () => {
  test.for(samples)('%s, hidden as "%s"', ([name, hiding]) => expectStatus(name, { hasBug: true, hiding }, notPassed));
});

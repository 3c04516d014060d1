import { describe, test } from 'vitest';
import { declaredChecks, expectStatus, hidings } from '../../cli/testing/declared-checks.ts';

/** A violation, `unknown` or a refusal. */
const notPassed = [1, 2, 254];

// The long test has the broken store of each key with a sample. The other keys take the ways of hiding in turn.
describe.for(Object.entries(declaredChecks).map(([name, check], index) => ({ name, index, ...check })))(
  '$name',
  { tags: ['simulator', 'python3'] },
  ({ name, index, sample, limits = [] }) => {
    test('accepts the correct store', () => expectStatus(name, { hasBug: false, hiding: 'none' }, [0]));

    const possible = hidings.filter((hiding) => !limits.includes(hiding));
    const hiding = possible[index % possible.length];
    if (sample !== undefined || hiding === undefined) return;
    test(`does not pass the bug, hidden as "${hiding}"`, () => expectStatus(name, { hasBug: true, hiding }, notPassed));
  },
);

import { describe, test } from 'vitest';
import { declaredChecks, expectStatus, hidings } from '../../cli/testing/declared-checks.ts';

/** A violation, `unknown` or a refusal. */
const notPassed = [1, 2, 254];

// A key without a sample takes the ways of hiding in turn.
describe.for(Object.entries(declaredChecks).map(([name, check], index) => ({ name, index, ...check })))(
  '$name',
  { tags: ['simulator', 'python3'] },
  ({ name, index, sample, limits = [] }) => {
    test('accepts the correct store', () => expectStatus(name, { hasBug: false, hiding: 'none' }, [0]));

    const possible = hidings.filter((hiding) => !limits.includes(hiding));
    const hiding = sample ?? possible[index % possible.length];
    if (hiding === undefined) return;
    // No sample is refused, so a refusal would show a wrong definition.
    const statuses = sample === undefined ? notPassed : [1, 2];
    test(`does not pass the bug, hidden as "${hiding}"`, () => expectStatus(name, { hasBug: true, hiding }, statuses));
  },
);

import { declaredChecks, expectStatus, hidings } from '../../cli/testing/declared-checks.ts';
import { longTest as test } from './testing/acceptance-test.ts';

/** A violation, `unknown` or a refusal. */
const notPassed = [1, 2, 254];

for (const [name, { limits = [] }] of Object.entries(declaredChecks)) {
  test(`${name} accepts the correct store`, () => expectStatus(name, { hasBug: false, hiding: 'none' }, [0]));
  test(`${name} finds the bug`, () => expectStatus(name, { hasBug: true, hiding: 'none' }, [1]));
  for (const hiding of hidings.filter((each) => !limits.includes(each)))
    test(`${name} does not pass the bug, hidden as "${hiding}"`, () =>
      expectStatus(name, { hasBug: true, hiding }, notPassed));
}

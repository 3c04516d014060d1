import { describe, test } from 'vitest';
import { manual } from '../../cli/testing/documented-definitions.ts';
import { stepsWithRest } from '../../cli/testing/documented-rest.ts';
import { expectSteps } from '../../cli/testing/documented-runs.ts';
import { isShort } from './testing/acceptance-test.ts';

const chosen: readonly string[] | null = process.env['PAGES']?.match(/\S+/g) ?? null;

describe.skipIf(isShort)('the commands that are slow or show no output', () => {
  for (const [page, content] of manual) {
    if (page.startsWith('docs/contributing/') || chosen?.includes(page) === false) continue;
    const steps = stepsWithRest(page, content);
    if (steps.length === 0) continue;
    test(`work in ${page}`, async (context) => void (await expectSteps(steps, context)));
  }
});

import { describe } from 'vitest';
import { documentedRuns } from '../../cli/testing/documented-runs.ts';
import { pagesOf } from '../../cli/testing/documented-shares.ts';
import { isShort } from './testing/acceptance-test.ts';

/** `PAGES='docs/faults.md docs/logs.md'` checks only these pages, and repeats no run. */
const chosen = process.env['PAGES']?.match(/\S+/g) ?? null;

describe.skipIf(isShort)('the manual', () => {
  if (chosen === null)
    documentedRuns(pagesOf(), { repeatedPages: pagesOf(), environments: ['sim', 'process', 'docker'] });
  else documentedRuns(chosen);
});

import { documentedRuns } from '../../cli/testing/documented-runs.ts';
import { pagesOf } from '../../cli/testing/documented-shares.ts';

/** `PAGES='docs/hunting.md docs/races.md'` checks only these pages. */
const chosen = process.env['PAGES']?.match(/\S+/g) ?? null;

if (chosen === null) documentedRuns(pagesOf('acceptance'), { environments: ['process', 'docker'] });
else documentedRuns(chosen);

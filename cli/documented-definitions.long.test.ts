import { documentedRuns } from './testing/documented-runs.ts';
import { pagesOf } from './testing/documented-shares.ts';

// The acceptance cases `manual-*` run the other pages with definitions, and `manual` repeats every run.
documentedRuns(pagesOf('first'), { atOnce: 3, repeatedPages: ['README.md'], environments: ['sim'] });

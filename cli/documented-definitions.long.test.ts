import { documentedRuns } from './testing/documented-runs.ts';
import { pagesOf } from './testing/documented-shares.ts';

// The acceptance case `manual` runs the other pages with definitions.
documentedRuns(pagesOf('first'), { atOnce: 3, repeatedPages: ['README.md'], environments: ['sim'] });

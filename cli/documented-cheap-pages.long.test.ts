import { documentedRuns } from './testing/documented-runs.ts';
import { pagesOf } from './testing/documented-shares.ts';

documentedRuns(pagesOf('cheap'));

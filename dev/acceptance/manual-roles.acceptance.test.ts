import { documentedRuns } from '../../cli/testing/documented-runs.ts';
import { pagesOf } from '../../cli/testing/documented-shares.ts';

documentedRuns(pagesOf('roles'));

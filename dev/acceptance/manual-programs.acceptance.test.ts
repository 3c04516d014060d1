import { documentedRuns } from '../../cli/testing/documented-runs.ts';
import { pagesOf } from '../../cli/testing/documented-shares.ts';

// After a kill all client programs start again at once. Beside other clusters, that takes longer than the time to the next fault.
documentedRuns(pagesOf('programs'));

import { documentedRuns } from '../../cli/testing/documented-runs.ts';
import { pagesOf } from '../../cli/testing/documented-shares.ts';

// Clusters mostly wait, so that three share two cores.
documentedRuns(pagesOf('processes'), { atOnce: 3 });

import { documentedRuns } from '../../cli/testing/documented-runs.ts';

documentedRuns({ share: 'containers' });

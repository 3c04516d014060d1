import { documentedRuns } from './testing/documented-runs.ts';

// The acceptance cases `manual-*` run the other definitions, and `manual` repeats every run.
documentedRuns({ share: 'first', repeatedPages: ['README.md'], environments: ['sim'] });

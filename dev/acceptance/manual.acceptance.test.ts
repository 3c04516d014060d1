import { describe } from 'vitest';
import { manual } from '../../cli/testing/documented-definitions.ts';
import { documentedRuns } from '../../cli/testing/documented-runs.ts';
import { isShort } from './testing/acceptance-test.ts';

describe.skipIf(isShort)('every run is repeated by its Reproduce line', () => {
  documentedRuns({ repeatedPages: [...manual.keys()], environments: ['sim', 'process', 'docker'] });
});

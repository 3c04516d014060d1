import { describe } from 'vitest';
import { DockerEnvironment } from '../../harness/environments/docker/docker-environment.ts';
import { steeringContract } from '../../harness/environments/testing/steering-contract.ts';
import { isShort } from './testing/acceptance-test.ts';

describe.skipIf(isShort)('in containers', () => {
  steeringContract(new DockerEnvironment());
});

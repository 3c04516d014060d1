import { test } from './testing/acceptance-test.ts';
import { expectAvailability } from './testing/expect-availability.ts';

test('in Docker, each path survives the predicted number of crashes and no more', ({ shell }) =>
  expectAvailability(shell, 'docker'));

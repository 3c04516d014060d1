import { test } from './testing/acceptance-test.ts';
import { expectPlayedMutants } from './testing/expect-played-mutants.ts';

test('in Docker, each mutant fails under its schedule and the correct node passes', ({ shell }) =>
  expectPlayedMutants(shell, 'docker'));

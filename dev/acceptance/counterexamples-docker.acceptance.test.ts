import { test } from './testing/acceptance-test.ts';
import { expectCounterexamples } from './testing/expect-counterexamples.ts';

test('in Docker, five unsafe settings produce a violation every time, and safe ones are valid', ({ shell }) =>
  expectCounterexamples(shell, 'docker'));

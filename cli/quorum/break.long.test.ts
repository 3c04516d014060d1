import { test } from 'vitest';
import { slowVariants } from '../testing/slow-variants.ts';
import { expectBreakShown } from './testing/shown-break.ts';

// The acceptance cases `counterexamples` and `counterexamples-docker` try both kinds of coordinators on real nodes.
test.each([['sim', ['choose', 'stop']], ['process', ['stop']], ...slowVariants(['docker', ['choose']])] as const)(
  'on %s, non-intersecting quorums are broken, and safe ones survive the same schedule',
  (environment, kinds) => expectBreakShown(environment, kinds),
  300_000,
);

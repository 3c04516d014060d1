import { test } from 'vitest';
import { expectBreakShown } from './testing/shown-break.ts';

// The acceptance case `built-in-node-docker` does this in containers.
test.each([
  ['sim', ['choose', 'stop']],
  ['process', ['stop']],
] as const)(
  'on %s, non-intersecting quorums are broken, and safe ones survive the same schedule',
  (environment, kinds) => expectBreakShown(environment, kinds),
  300_000,
);

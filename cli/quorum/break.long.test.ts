import { test } from 'vitest';
import { expectBreakShown } from './testing/shown-break.ts';

test.each(['process', 'docker'])(
  'on %s, non-intersecting quorums are broken, and safe ones survive the same schedule',
  async (environment) => {
    await expectBreakShown(environment);
  },
  300_000,
);

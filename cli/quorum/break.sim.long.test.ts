import { test } from 'vitest';
import { expectBreakShown } from './testing/shown-break.ts';

test('in the simulator, non-intersecting quorums are broken, and safe ones survive the same schedule', () =>
  expectBreakShown('sim', ['choose', 'stop']));

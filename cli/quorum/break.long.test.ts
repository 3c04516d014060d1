import { test } from 'vitest';
import { expectBreakShown } from './testing/shown-break.ts';

// The acceptance case `built-in-node-docker` does this in containers.
test('on processes, non-intersecting quorums are broken, and safe ones survive the same schedule', () =>
  expectBreakShown('process', ['stop']));

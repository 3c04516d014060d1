import { test } from './testing/acceptance-test.ts';
import { expectNegativeControls } from './testing/expect-negative-controls.ts';

test('local reads under partitions and nodes that lose state are detected', ({ shell }) =>
  expectNegativeControls(shell, 'process'));

import { test } from './testing/acceptance-test.ts';
import { expectNegativeControls } from './testing/expect-negative-controls.ts';

test('in Docker, local reads under partitions and nodes that lose state are detected', ({ shell }) =>
  expectNegativeControls(shell, 'docker'));

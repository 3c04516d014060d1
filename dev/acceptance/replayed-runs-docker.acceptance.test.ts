import { test } from './testing/acceptance-test.ts';
import { expectReplayedRuns } from './testing/expect-replayed-runs.ts';

test('ten runs in Docker are replayed node by node, bit for bit', ({ shell }) => expectReplayedRuns(shell, 'docker'));

import { expect, test } from 'vitest';
import { type CommandState, reasonToKill } from './reason-to-kill.ts';

const hunt = { timeLimitMs: 300_000, hasRealLimit: true, elapsedMs: 60_000, stuckMs: 0, abortedMs: 0, signals: 0 };

test.each<[string, Partial<CommandState>, RegExp | null]>([
  ['is stuck before its limit', { elapsedMs: 299_000, stuckMs: 200_000 }, null],
  ['is stuck at its limit', { elapsedMs: 300_000, stuckMs: 200_000 }, /stuck for 200 s/],
  ['writes a long report', { elapsedMs: 340_000, stuckMs: 40_000 }, null],
  ['has no limit, and is stuck', { timeLimitMs: null, elapsedMs: 600_000, stuckMs: 500_000 }, /stuck for 500 s/],
  ['computes after one signal', { signals: 1, stuckMs: 20_000 }, null],
  ['is stuck after one signal', { signals: 1, stuckMs: 30_000 }, /^it was interrupted/],
  ['is stuck after two signals', { signals: 2, stuckMs: 8000 }, /^it was aborted/],
  ['cleans up after two signals', { signals: 2, abortedMs: 30_000 }, null],
  ['waits for ever after two signals', { signals: 2, abortedMs: 60_000 }, /did not end/],
  ['confirms a failure after its limit', { elapsedMs: 400_000 }, null],
  ['waits for ever after its limit', { elapsedMs: 700_000 }, /after its time limit/],
  ['has a limit in virtual time', { elapsedMs: 7_000_000, hasRealLimit: false }, null],
])('the reason to kill a command that %s', (_, state, reason) => {
  expect(reasonToKill({ ...hunt, ...state })).toEqual(reason === null ? null : expect.stringMatching(reason));
});

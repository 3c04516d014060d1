import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { type CalmRun, disturbances } from './disturbances.ts';

/** Each operation is `node f type`, and may end with its `refusedBy`. One ends in each second. */
function subjects(history: string, observations: CalmRun['observations'] = {}): readonly string[] {
  const ops = history.split(', ').map((words, index) => {
    const [node, f, type, refusedBy] = words.split(' ');
    return { index, timeNs: (index + 1) * 1e9, process: 0, value: null, node, f, type, refusedBy } as Op;
  });
  const roles = [{ name: 'api', nodes: ['n1'], servesClients: true }];
  const rulesOf: CalmRun['rulesOf'] = ({ f }) => ({ refusedBy: f === 'cas' ? 'value' : 'node' });
  return disturbances({ ops, roles, observations, rulesOf, logs: [] }).map(({ subject }) => subject);
}

test.each([
  ['an error among successes', 'n1 write ok, n1 write info, n1 write ok', ['error of write']],
  ['errors from some time on', 'n1 read ok, n1 read fail, n1 read fail', ['error of read']],
  ['a kind that never works', 'n1 read ok, n1 cas fail node', ['error of cas']],
  ['a failed comparison', 'n1 cas ok, n1 cas fail, n1 cas ok', []],
  ["a follower's refusal", 'n1 write ok, n2 write fail, n1 write ok', []],
  ['a slow start', 'n1 write fail, n1 write ok', []],
  ['another leader', 'n1 write ok, n1 write info, n2 write fail, n2 write ok', []],
])('%s', (_name, history, expected) => {
  expect(subjects(history)).toEqual(expected);
});

test('an exit counts only after the first success', () => {
  const exitAt = (ms: number): CalmRun['observations'] => ({
    restarts: [{ node: 'n1', count: 1, status: 'exited with status 1', logTail: '', isLooping: false }],
    activity: {
      atMs: 5000,
      isWhole: true,
      nodes: [
        {
          node: 'n1',
          ageMs: 1,
          firstStartAgoMs: 5000,
          hasFinished: false,
          failures: [{ agoMs: 5000 - ms, lifeMs: ms }],
        },
      ],
    },
  });
  expect(subjects('n1 write ok', exitAt(500))).toEqual([]);
  expect(subjects('n1 write ok', exitAt(1500))).toEqual(['exit of api']);
});

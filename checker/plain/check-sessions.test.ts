import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { HistoryEvent } from '../history/op.ts';

type Line = readonly [process: number, f: 'read' | 'increment', value: number];

function judged(...lines: readonly Line[]): ReturnType<typeof checkHistory> {
  const events = lines.flatMap(([process, f, value]): HistoryEvent[] => [
    { process, type: 'invoke', f, key: 'x', value: null },
    { process, type: 'ok', f, key: 'x', value },
  ]);
  return checkHistory(events, { model: 'sessions' });
}

test.each<readonly [string, readonly Line[], string]>([
  [
    'reads of one process go up',
    [
      [1, 'read', 3],
      [1, 'read', 3],
      [1, 'read', 4],
    ],
    'valid',
  ],
  [
    'another process may be behind',
    [
      [1, 'increment', 3],
      [2, 'read', 0],
    ],
    'valid',
  ],
  [
    'a read goes back',
    [
      [1, 'read', 4],
      [2, 'read', 3],
      [1, 'read', 3],
    ],
    'invalid',
  ],
  [
    'a client does not see its own increment',
    [
      [1, 'increment', 4],
      [1, 'read', 3],
    ],
    'invalid',
  ],
  [
    'an increment changes nothing',
    [
      [1, 'read', 4],
      [1, 'increment', 4],
    ],
    'invalid',
  ],
])('%s', (_, lines, kind) => {
  expect(judged(...lines).kind).toBe(kind);
});

test('the first regression is described in a sentence', () => {
  const verdict = judged([1, 'increment', 4], [1, 'read', 3]);
  expect(verdict.kind === 'invalid' && verdict.evidence[0]).toBe(
    'Key x: Process 1 got 3 at 3, although it had incremented the number to 4 at 1.',
  );
});

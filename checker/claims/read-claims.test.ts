import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readClaims } from './read-claims.ts';

let file = '';
beforeEach(() => {
  file = join(mkdtempSync(join(tmpdir(), 'ballotproof-claims-')), 'claims.jsonl');
});
afterEach(() => rmSync(join(file, '..'), { recursive: true }));

const lines = (...events: readonly object[]): void =>
  writeFileSync(file, events.map((event) => `${JSON.stringify(event)}\n`).join('\n'));

test('promises and votes are attributed to acceptors, choices to learners', async () => {
  const ballot = { instance: 7, round: 3, kind: 'fast', value: { set: 'x' } };
  lines(
    { event: 'promise', node: 'a', round: 3 },
    { event: 'vote', node: 'a', ...ballot },
    { event: 'choice', node: 'b', ...ballot, voters: ['a', 'b'] },
  );
  const counted = { instance: 7, round: 3, roundKind: 'fast', value: '{"set":"x"}' };
  expect(await readClaims(file)).toMatchObject({
    nodes: ['a', 'b'],
    journals: [
      {
        node: 'a',
        records: [
          { kind: 'promise', round: 3 },
          { kind: 'vote', ...counted },
        ],
      },
      { node: 'b', records: [] },
    ],
    traces: [{ events: [] }, { events: [{ kind: 'decided', ...counted, voters: ['a', 'b'] }] }],
  });
});

test.each([
  [{ event: 'vot', node: 'a' }, /line 1: event must be one of promise, vote, choice, not "vot"/],
  [{ event: 'promise', node: 'a', round: 0 }, /line 1: round must be a whole number from 1/],
  [{ event: 'vote', node: 'a', instance: 1, round: 1 }, /line 1: value is missing/],
  [{ event: 'promise', node: 'a', raund: 1 }, /unknown key "raund"; did you mean "round"/],
])('%o is rejected with its line number', async (event, message) => {
  lines(event);
  await expect(readClaims(file)).rejects.toThrow(message);
});

test('a file without events is rejected', async () => {
  lines();
  await expect(readClaims(file)).rejects.toThrow('has no events');
});

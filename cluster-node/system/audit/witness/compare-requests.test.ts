import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { callsByName } from './calls.ts';
import { compareRequests } from './compare-requests.ts';
import type { NodeTraffic } from './seen-traffic.ts';

/** One client writes 40 values in sequence. The node answers each after a millisecond. */
function compared(recordedAfterMs: number): readonly string[] {
  const places = Array.from({ length: 40 }, (_, place) => place);
  const ops = places.flatMap((place): readonly Op[] => {
    const operation = { process: 0, f: 'write', key: 'r0', value: place, node: 'n1' };
    const beginsMs = place * 1_000;
    return [
      { ...operation, index: 2 * place, type: 'invoke', timeNs: beginsMs * 1e6 },
      { ...operation, index: 2 * place + 1, type: 'ok', timeNs: (beginsMs + 1 + recordedAfterMs) * 1e6 },
    ];
  });
  const commands = places.map((place) => ({
    atMs: place * 1_000 + 0.5,
    value: JSON.stringify(['run/0', place + 1, place + 1, 'write', 'r0', place]),
  }));
  const answered = commands.map(({ atMs, value }, place) => ({
    atMs: atMs + 0.5,
    value,
    outcome: { kind: 'ok', value: place } as const,
  }));
  const life = { asked: commands, answered, heard: new Map(), active: [] };
  const node: NodeTraffic = { node: 'n1', clock: 'run', isWhole: true, hasAllLives: true, lives: [life] };
  return compareRequests(callsByName(ops), [node], []);
}

test('responses that are recorded late make everything look concurrent', () => {
  expect(compared(0.2)).toEqual([]);
  expect(compared(400)).toEqual([
    '40 operations are recorded as ending more than 100 ms after a node answered them: operation 0 (write r0 0)',
  ]);
});

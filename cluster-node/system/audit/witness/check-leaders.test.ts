import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callsByName } from './calls.ts';
import { checkLeaders } from './check-leaders.ts';

const calls = callsByName([{ index: 0, process: 0, type: 'invoke', f: 'read', key: 'k', value: null, timeNs: 5e9 }]);
const fault = { kind: 'kill', nodes: ['n1'] } as const;
const times = { injectedMs: 1000, fromMs: 1000, toMs: 2000, healedMs: 3000 };
const killed = { window: 1, fault, leader: 'n1', isHealed: true, ...times };

/** The contradictions found for a kill of the leader n1, if its trace has these round steps before the kill. */
function objections(...steps: readonly string[]): Promise<readonly string[]> {
  const directory = testFolder('ballotproof-leaders-');
  const events = [
    ...steps.map((what) => ({ kind: 'round', round: 128, what, atNs: 0.9e9, incarnation: 1 })),
    { kind: 'applied', value: '["run/0",1,1,"read","k"]', atNs: 5e9, incarnation: 2 },
  ];
  const trace = join(directory, 'trace.jsonl');
  writeFileSync(trace, events.map((event) => JSON.stringify(event)).join('\n'));
  return checkLeaders([killed], [{ node: 'n1', trace, journal: null, log: null }], calls);
}

test('a kill may truncate the trace of a new leader, so the start of its round is enough', async () => {
  expect(await objections('began')).toEqual([]);
  expect(await objections('began', 'deposed')).toEqual([expect.stringContaining('never been the leader')]);
});

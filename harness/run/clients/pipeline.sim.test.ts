import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunFiles } from '#harness/stored';
import { objections, simulatedRun } from '../../../cli/testing/simulated-run.ts';

type Sent = Readonly<{ client: string; sequence: number; acknowledged: number }>;

/** The commands that a node executed, in its order. */
function executed({ nodes }: RunFiles): readonly Sent[] {
  const lines = readFileSync(join(nodes, 'n1', 'trace.jsonl'), 'utf8')
    .trimEnd()
    .split('\n');
  return lines.flatMap((line): readonly Sent[] => {
    const { kind, value } = JSON.parse(line) as { kind: string; value?: string };
    if (kind !== 'applied' || value === undefined || value === '') return [];
    const [client, sequence, acknowledged] = JSON.parse(value) as [string, number, number];
    return [{ client, sequence, acknowledged }];
  });
}

const faults = { nemesis: 'pause@leader', nemesisInterval: '3' };
const load = { timeLimit: '4', concurrency: '3', rate: '400', resend: '50', opTimeout: '1' };

test('a client with --pipeline has several operations in flight, and a retry differs from the first attempt', async () => {
  const { judgement, files } = await simulatedRun('register', { ...load, ...faults, pipeline: '4' });
  expect(objections(judgement)).toEqual([]);
  const sent = executed(files);
  expect(new Set(sent.map(({ client }) => client)).size).toBe(3);
  expect(sent.some(({ sequence, acknowledged }) => sequence - acknowledged >= 2)).toBe(true);
  const attempts = Map.groupBy(sent, ({ client, sequence }) => `${client} ${sequence}`);
  const differing = [...attempts.values()].filter((all) => new Set(all.map((one) => one.acknowledged)).size > 1);
  expect(differing.length).toBeGreaterThan(0);
});

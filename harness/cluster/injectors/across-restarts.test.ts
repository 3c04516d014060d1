import { expect, test } from 'vitest';
import { SystemClock } from '#foundation';
import type { Fault } from '#interfaces';
import { acrossRestarts } from './across-restarts.ts';
import type { FaultyNode } from './faulty-node.ts';

test('a fault without effect is idle only if its node has restarted, and only until it is healed', async () => {
  const { signal } = new AbortController();
  const life = { key: 'first', process: '', state: null };
  const nodes = [{ node: 'mail', comesBack: true, life: async () => life } as FaultyNode];
  const fault: Fault = { kind: 'starve', variant: 'files', nodes: ['mail'] };
  const missed = { effective: false, healed: true, evidence: 'it may open files' };
  const inject = async () => ({ fault, probe: async () => missed, heal: async () => undefined });
  let areHealed = false;
  const active = await acrossRestarts(inject, {
    fault,
    nodes,
    clock: new SystemClock(),
    signal,
    wereAllHealed: () => areHealed,
  });
  expect(await active.probe(signal)).toBe(missed);
  life.key = 'second';
  expect(await active.probe(signal)).toMatchObject({
    isIdle: true,
    evidence: 'mail was restarting: it may open files',
  });
  areHealed = true;
  expect(await active.probe(signal)).toBe(missed);
  areHealed = false;
  await active.heal(signal);
  expect(await active.probe(signal)).toBe(missed);
});

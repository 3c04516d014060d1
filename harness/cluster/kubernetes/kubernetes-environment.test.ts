import { expect, test } from 'vitest';
import type { System } from '#interfaces';
import { missingClockPatch } from '../injectors/clock/patched-clocks.ts';
import { KubernetesEnvironment } from './kubernetes-environment.ts';
import { holderCapabilities } from './pod-needs.ts';

const outside = new KubernetesEnvironment(null);

test('faults that no pod can have are refused outside of the cluster', async () => {
  const { faults, missing } = await outside.capabilities({ hidesClocks: true });
  expect(faults).toEqual(expect.arrayContaining(['partition', 'kill', 'pause', 'link']));
  expect(faults.includes('clock')).toBe(missingClockPatch() === null);
  expect(Object.keys(missing)).toEqual(expect.arrayContaining(['power', 'disk', 'crash', 'starve:files', 'stall']));
});

test('a Compose project is refused before anything starts in the cluster', async () => {
  const system = { name: 'shop', container: { image: { compose: ['compose.yaml'] } } } as unknown as System;
  await expect(outside.reach(system)).rejects.toThrow('shop: the nodes of "compose" cannot run in pods');
});

test('a holder gets only the capabilities for the faults of its run', () => {
  const of = (...faults: string[]): readonly string[] =>
    holderCapabilities({ runId: 'a', directory: '/a', seed: 1, faults });
  expect([of('kill', 'pause'), of('partition:halves'), of('clock:jump')]).toEqual([[], ['NET_ADMIN'], ['SYS_PTRACE']]);
});

import { expect, test } from 'vitest';
import type { ContainerFiles, FaultyNode } from './faulty-node.ts';
import type { KillParts } from './kill-fault.ts';
import { MoveFault } from './move-fault.ts';
import { RecreateFault } from './recreate-fault.ts';
import { VanishFault } from './vanish-fault.ts';

function parts(more: Partial<FaultyNode> = {}): KillParts {
  let isAlive = true;
  const nothing = async (): Promise<void> => undefined;
  const node: FaultyNode = {
    node: 'n1',
    life: async () => (isAlive ? { key: '1', process: 'pid 7', state: 'S' } : null),
    kill: async () => void (isAlive = false),
    signal: nothing,
    start: nothing,
    recover: nothing,
    ready: nothing,
    isHealthy: async () => isAlive,
    ...more,
  };
  return { fault: { kind: 'kill', nodes: ['n1'] }, nodes: [node], readyTimeoutMs: 1 };
}

test.each([true, false])('a variant of a kill counts only if the network shows it: %s', async (isShown) => {
  const nothing = async (): Promise<void> => undefined;
  const silence = { afterKill: nothing, end: nothing, observe: async () => ({ isSilent: isShown, halfOpen: 2 }) };
  const move = { from: '10.0.0.1', to: '10.0.0.9', hasMoved: async () => isShown };
  const same = parts();
  const both = new MoveFault(
    same,
    async () => ({ ...move, hasMoved: async () => true }),
    new VanishFault(same, async () => silence),
  );
  for (const fault of [new VanishFault(parts(), async () => silence), new MoveFault(parts(), async () => move), both]) {
    await fault.begin();
    expect(await fault.probe()).toMatchObject({ effective: isShown });
  }
});

test('a new container counts only if it is another one, and has the same volumes', async () => {
  const before = { id: 'a', volumes: { '/data': 'one' } };
  const isEffective = async (after: ContainerFiles): Promise<boolean> => {
    const fault = new RecreateFault(parts({ recreate: async () => ({ before, after }) }));
    await fault.begin();
    return (await fault.probe()).effective;
  };
  expect([await isEffective({ ...before, id: 'b' }), await isEffective(before)]).toEqual([true, false]);
  await expect(isEffective({ id: 'b', volumes: { '/data': 'two' } })).rejects.toThrow(
    'did not get the volume at /data',
  );
});

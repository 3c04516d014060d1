import { expect, test } from 'vitest';
import type { FaultyNode } from './faulty-node.ts';
import type { KillParts } from './kill-fault.ts';
import { MoveFault } from './move-fault.ts';
import { VanishFault } from './vanish-fault.ts';

function parts(): KillParts {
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
  };
  return { fault: { kind: 'kill', nodes: ['n1'] }, nodes: [node], readyTimeoutMs: 1 };
}

test.each([true, false])('a variant of a kill counts only if the network shows it: %s', async (isShown) => {
  const nothing = async (): Promise<void> => undefined;
  const silence = { afterKill: nothing, end: nothing, observe: async () => ({ isSilent: isShown, halfOpen: 2 }) };
  const move = { from: '10.0.0.1', to: '10.0.0.9', hasMoved: async () => isShown };
  for (const fault of [new VanishFault(parts(), async () => silence), new MoveFault(parts(), async () => move)]) {
    await fault.begin();
    expect(await fault.probe()).toMatchObject({ effective: isShown });
  }
});

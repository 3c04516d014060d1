import { expect, test } from 'vitest';
import type { FaultyNode } from './faulty-node.ts';
import { KillFault } from './kill-fault.ts';

/** Probes the kill of a node that listens on the ports 80 and 9100, of which `left` stay open. */
async function probed(left: readonly number[]): Promise<unknown> {
  let isAlive = true;
  const node: FaultyNode = {
    node: 'n1',
    life: async () => (isAlive ? { key: '1', process: 'pid 7', state: 'S' } : null),
    openPorts: async () => (isAlive ? [80, 9100] : left),
    kill: async () => {
      isAlive = false;
    },
    signal: () => undefined,
    start: async () => undefined,
    recover: async () => undefined,
    ready: async () => undefined,
    isHealthy: async () => isAlive,
  };
  const fault = new KillFault({ fault: { kind: 'kill', nodes: ['n1'] }, nodes: [node], readyTimeoutMs: 1 });
  await fault.begin();
  return fault.probe();
}

test('a kill counts only if a port of the node has closed', async () => {
  expect(await probed([])).toMatchObject({ effective: true });
  expect(await probed([9100])).toMatchObject({ effective: true });
  expect(await probed([80, 9100])).toMatchObject({
    effective: false,
    evidence: expect.stringContaining('still listens'),
  });
});

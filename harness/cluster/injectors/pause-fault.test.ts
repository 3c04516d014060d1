import { expect, test } from 'vitest';
import type { ProbeResult } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';
import { PauseFault } from './pause-fault.ts';

/** The audit of a pause of a node that is ready while it runs. `after`: its state after SIGCONT. */
async function audited(after: string): Promise<ProbeResult> {
  let state = 'S';
  const node: FaultyNode = {
    node: 'n1',
    life: async () => ({ key: '1', process: 'pid 7', state }),
    signal: (name) => {
      state = name === 'SIGSTOP' ? 'T' : after;
    },
    kill: async () => undefined,
    start: async () => undefined,
    recover: async () => undefined,
    ready: async () => undefined,
    isHealthy: async () => state === 'S',
  };
  const fault = new PauseFault({ fault: { kind: 'pause', nodes: ['n1'] }, nodes: [node], readyTimeoutMs: 1 });
  await fault.begin();
  await fault.heal(new AbortController().signal);
  return fault.probe();
}

test('a node that our heal has left paused is more than unready', async () => {
  const seen = await audited('T');
  expect([seen.healed, seen.isUnready]).toEqual([false, undefined]);
  expect(await audited('S')).toMatchObject({ healed: true });
});

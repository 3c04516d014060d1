import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { NodeStatus } from './status.ts';
import { nodeStarter, type SpawnedNode } from './testing/spawned-node.ts';
import { TestClient } from './testing/test-client.ts';

const patienceMs = 30_000;

// Together the values are larger than a frame between nodes.
test('a node that was down catches up on large values while the others keep running', async () => {
  const directory = testFolder('large-values-');
  const cluster = await nodeStarter(['n1', 'n2', 'n3'], ['--phase1', '2', '--classic', '2', '--fast', '3'], directory);
  await using first = await cluster.start('n1');
  await using _second = await cluster.start('n2');
  const before = await cluster.start('n3');
  before.kill();
  await before.ended;
  using client = await TestClient.open('client', first.ports.client);
  for (let count = 0; count < 100; count += 1) {
    const value = String(count).padEnd(200_000, 'v');
    expect((await client.request({ f: 'write', key: 'x', value }))?.kind).toBe('ok');
  }
  await using third = await cluster.start('n3');
  const deadlineMs = performance.now() + patienceMs;
  while ((await appliedBy(third)) < 100 && performance.now() < deadlineMs) await delay(100);
  expect(await appliedBy(third)).toBeGreaterThanOrEqual(100);
  expect((await client.request({ f: 'write', key: 'x', value: 1 }))?.kind).toBe('ok');
}, 60_000);

async function appliedBy(node: SpawnedNode): Promise<number> {
  const response = await fetch(`http://127.0.0.1:${node.ports.admin}/status`);
  return ((await response.json()) as NodeStatus).applied;
}

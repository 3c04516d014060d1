import { setTimeout as delay } from 'node:timers/promises';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { NodeStatus } from '../status.ts';
import { nodeStarter, type SpawnedNode } from '../testing/spawned-node.ts';
import { TestClient } from '../testing/test-client.ts';

const majorities = ['--phase1', '2', '--classic', '2', '--fast', '3'];
const singleton = { system: 'cardinality', nodes: 3, phase1: 3, classic: 1, fast: 2 };

let directory: string;

beforeEach(() => {
  directory = testFolder('quorums-');
});

async function change(node: SpawnedNode, file: object, padding = ''): Promise<readonly [number, unknown]> {
  const body = JSON.stringify(file) + padding;
  const answer = await fetch(`http://127.0.0.1:${node.ports.admin}/quorums`, { method: 'POST', body });
  return [answer.status, await answer.json()];
}

async function status(node: SpawnedNode): Promise<NodeStatus> {
  return (await (await fetch(`http://127.0.0.1:${node.ports.admin}/status`)).json()) as NodeStatus;
}

test('POST /quorums changes the quorums of all nodes, or says why it cannot', async () => {
  const cluster = await nodeStarter(['n1', 'n2', 'n3'], majorities, directory);
  await using n1 = await cluster.start('n1');
  await using n2 = await cluster.start('n2');
  await using n3 = await cluster.start('n3');
  using client = await TestClient.open('c', n2.ports.client);
  expect(await client.request({ f: 'write', key: 'x', value: 1 })).toMatchObject({ kind: 'ok' });
  expect(await status(n1)).toMatchObject({ quorumsNumber: 0, areQuorumsSettled: true, quorums: { phase1: 2 } });

  expect(await change(n1, singleton)).toEqual([200, { number: 1 }]);
  const deadlineMs = performance.now() + 120_000;
  for (const node of [n1, n2, n3]) {
    for (
      let seen = await status(node);
      !seen.areQuorumsSettled || seen.round.quorums !== 1;
      seen = await status(node)
    ) {
      expect(performance.now()).toBeLessThan(deadlineMs);
      await delay(20);
    }
    expect(await status(node)).toMatchObject({
      quorumsNumber: 1,
      quorums: { kind: 'cardinality', phase1: 3, fast: 2 },
    });
  }
  expect(await client.request({ f: 'read', key: 'x' })).toMatchObject({ kind: 'ok', value: 1 });

  const error = expect.any(String);
  expect(await change(n2, { ...singleton, phase1: 2 })).toEqual([400, { error }]);
  expect(await change(n2, { system: 'majority', nodes: 4 })).toEqual([
    400,
    { error: 'the quorums are not those of the nodes n1, n2, n3' },
  ]);
  expect(await change(n2, singleton, ' '.repeat(100_000))).toEqual([400, { error }]);
  expect(await status(n2)).toMatchObject({ quorumsNumber: 1 });
});

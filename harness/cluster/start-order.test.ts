import { expect, test } from 'vitest';
import type { Role } from '#interfaces';
import type { Node } from './node.ts';
import { StartOrder } from './start-order.ts';

const api: Role = { name: 'api', nodes: ['api'], servesClients: true };
const db: Role = { name: 'db', nodes: ['db1', 'db2', 'db3'], servesClients: false };

test('after all nodes of a role have died, the one with the most recent data starts first, while another role runs', async () => {
  const dead = [4, 9, 7].map((progress, index) => ({
    node: db.nodes[index],
    role: db,
    hasStarted: true,
    isStarting: true,
    isHealthy: async () => true,
    driver: { progress: async () => progress },
  })) as unknown as readonly Node[];
  const running = { node: 'api', role: api, isRunning: true } as Node;
  const order = new StartOrder([running, ...dead], { roles: [api, db], startsFirstAlone: false, timeoutMs: 1000 });
  expect(await Promise.all(dead.map((node) => order.occasionOf(node)))).toEqual([
    'restart',
    'after-all-died',
    'restart',
  ]);
});

import { expect, test } from 'vitest';
import { Node, type NodeParts } from './node.ts';

test('a node is not started on a mount point that has lost its disk', async () => {
  const driver = {
    node: 'n1',
    disk: { requireMounted: () => Promise.reject(new Error('no disk')) },
    start: () => Promise.reject(new Error('started without its data')),
  };
  const node = new Node({ driver, system: {} } as unknown as NodeParts);
  await expect(node.start(1000, new AbortController().signal)).rejects.toThrow('no disk');
});

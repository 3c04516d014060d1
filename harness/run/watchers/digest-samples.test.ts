import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { DigestSamples } from './digest-samples.ts';

test('all nodes are asked once when the cluster works again after a heal', () => {
  const asked: string[] = [];
  const samples = new DigestSamples({
    nodes: ['n1', 'n2'],
    digest: async (node) => {
      asked.push(node);
      return null;
    },
  });
  const success: Op = { index: 0, process: 0, type: 'ok', f: 'read', value: null, timeNs: 0 };
  const succeed = (count: number): void => Array.from({ length: count }).forEach(() => samples.take(success));
  succeed(20);
  samples.take({ ...success, process: 'nemesis', type: 'info', value: { phase: 'heal' } });
  succeed(1);
  expect(asked).toEqual([]);
  succeed(20);
  expect(asked).toEqual(['n1', 'n2']);
});

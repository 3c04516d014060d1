import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { usualOptions } from '../testing/drive.ts';
import { uniqueIds } from '../unique-ids.ts';
import { onAnyNode } from './on-any-node.ts';

test('an unresponsive node blocks two clients, and the rest keep using all other nodes', () => {
  const rng = seededRng(1);
  let generator = onAnyNode(['n1', 'n2', 'n3'], uniqueIds.generator(usualOptions));
  let free = [0, 1, 2, 3, 4, 5];
  const used: string[] = [];
  for (let index = 0; index < 200; index += 1) {
    const next = generator.next({ nowNs: 0, free, rng });
    if (next.kind !== 'op') break;
    const { process, f, node = '' } = next.op;
    used.push(node);
    generator = next.generator;
    if (node === 'n3') free = free.filter((one) => one !== process);
    else generator = generator.update({ index, process, type: 'ok', f, value: 1, timeNs: 0 }, { nowNs: 0, free, rng });
  }
  expect([used.length, free.length]).toEqual([200, 4]);
  expect(new Set(used.slice(100))).toEqual(new Set(['n1', 'n2']));
});

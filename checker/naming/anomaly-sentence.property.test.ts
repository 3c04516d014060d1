import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { pairOps } from '../history/pair-ops.ts';
import { plantLostWrite, plantStaleRead } from '../self-test/plant-violation.ts';
import { objectShapes } from '../testing/object-shapes.ts';
import { randomHistory } from '../testing/random-history.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { randomObjectHistory } from '../testing/random-object-history.ts';
import { anomalySentence } from './anomaly-sentence.ts';

const seeds = Array.from({ length: 150 }, (_, seed) => seed + 1);

test.each([
  'register',
  'register, repeated',
  'fifo-queue',
  'fifo-queue, repeated',
  'mutex',
  'fenced-lock',
  'counter',
  'unique-ids',
])('a name is a proof: no linearizable history of %s gets one, even with a verdict that accuses it', (name) => {
  const shape = objectShapes[name];
  if (shape === undefined) throw new Error(`no shape ${name}`);
  const model = shape.model.name;
  const named = { valid: 0, invalid: 0 };
  for (const seed of seeds) {
    const extent = { clients: 3, operations: 12, crashPercent: 15, wrongPercent: 10, swapPercent: 10 };
    const operations = pairOps(randomObjectHistory(shape, extent, randomNumbers(seed)));
    const { kind } = checkHistory(randomObjectHistory(shape, extent, randomNumbers(seed)), { model });
    const violations = [{ key: operations[0]?.key ?? null, operations }];
    const sentence = anomalySentence(operations, { kind: 'invalid', evidence: [], model, violations });
    if (kind !== 'unknown' && sentence?.startsWith('Not linearizable: no order') === false) named[kind] += 1;
  }
  expect(named.valid).toBe(0);
  expect(named.invalid).toBeGreaterThan(0);
});

test.each([
  ['stale read', plantStaleRead],
  ['lost write', plantLostWrite],
])('a planted %s before the final reads is named a stale read', (_, plant) => {
  const sentences = seeds.slice(0, 40).flatMap((seed) => {
    const ops = randomHistory({ seed, clients: 4, keys: 2, operations: 80, values: 'unique', crashPercent: 5 });
    const planting = plant(ops, randomNumbers(seed));
    if (planting.kind !== 'planted') return [];
    return [anomalySentence(pairOps(planting.ops), checkHistory(planting.ops, { model: 'register', explain: true }))];
  });
  expect(sentences.length).toBeGreaterThan(20);
  expect(sentences.filter((sentence) => sentence?.startsWith('Stale read on n') !== true)).toEqual([]);
});

import { describe, expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { TableBuilder } from '../history/table-builder.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { modelOrNull } from '../model-for.ts';
import { anomalySentence } from '../naming/anomaly-sentence.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { explanationForms } from './explanation.ts';
import { readBack } from './testing/read-back.ts';

type Done = readonly [f: string, input: unknown, output?: unknown];

/** Sequential operations, alternating between two processes, on one or two keys. */
function historyOf(operations: readonly Done[], keys: 1 | 2 = 1): OperationTable {
  const builder = new TableBuilder();
  for (const [place, [f, value, output = value]] of operations.entries()) {
    const key = keys === 1 ? null : `k${place % keys}`;
    builder.invoke({ process: place % 2, f, key, value });
    builder.complete({ process: place % 2, type: 'ok', key, value: output });
  }
  return builder.build();
}

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, place) => place);

describe('a violation found by a plain checker', () => {
  const adds = numbers(100).map((n): Done => ['add', n]);
  const others = numbers(100).filter((n) => n !== 77);
  const balances = (a: number, b: number): Done => ['read', null, { a, b }];
  const groups = (x: number | null, y: number | null): Done => [
    'read',
    null,
    [
      ['r', 'x', x],
      ['r', 'y', y],
    ],
  ];

  test.each<[string, readonly Done[], number, RegExp]>([
    ['jepsen-set', [...adds, ['read', null, others]], 2, /^lost: \[77\]$/],
    ['jepsen-set', [...adds, ['read', null, [...numbers(100), 999]]], 101, /^unexpected: \[999\]$/],
    ['set-full', [...adds, ['read', null, numbers(100)], ['read', null, others]], 2, /^lost: \[77\]$/],
    [
      'total-queue',
      [...numbers(99).map((n): Done => ['enqueue', n]), ['drain', null, numbers(98)]],
      1,
      /^lost: \[98\]$/,
    ],
    [
      'jepsen-unique-ids',
      [...numbers(99), 7].map((n): Done => ['generate', null, n]),
      2,
      /identifier 7 was issued 2 times/,
    ],
    [
      'bank',
      [...numbers(50).map((n) => balances(n, 50 - n)), balances(9, 9)],
      2,
      /found 18 in all accounts instead of 50/,
    ],
    [
      'long-fork',
      [...numbers(30).map(() => groups(null, null)), groups(1, null), groups(null, 1)],
      2,
      /No order of the writes explains both/,
    ],
    ['comments', [...numbers(40).map((n): Done => ['write', n]), ['read', null, [39]]], 3, /shows 39 without 38/],
    [
      'sequential',
      [...numbers(30).map((): Done => ['read', null, [1, 1]]), ['read', null, [2, null]]],
      1,
      /saw 2 in place 1 .* nothing in place 2/,
    ],
    [
      'monotonic',
      numbers(30).map((n): Done => ['read', null, n === 20 ? 3 : n]),
      2,
      /returned 3, after .* had returned 19/,
    ],
    ['jepsen-counter', [...numbers(30).map((): Done => ['add', 1]), ['read', null, 3]], 5, /returned 3, .* only 4/],
  ])('of %s shrinks to a few operations that fail for the same reason', (model, operations, size, reported) => {
    const { explanations } = checkHistory(historyOf(operations), { model, explain: true });
    expect(explanations).toMatchObject([{ kind: 'plain', model, isMinimal: true }]);
    const [explanation] = explanations ?? [];
    expect(explanation?.kind === 'plain' && explanation.operations.length).toBeLessThanOrEqual(size);
    expect(explanation?.kind === 'plain' && explanation.sentences).toContainEqual(expect.stringMatching(reported));
  });

  test('of a counter keeps every add when the read was too high', () => {
    const table = historyOf([...numbers(30).map((): Done => ['add', 1]), ['read', null, 31]]);
    const { explanations } = checkHistory(table, { model: 'jepsen-counter', explain: true });
    expect(explanations).toMatchObject([{ operations: { length: 31 } }]);
  });

  test('gets a text page without a diagram', () => {
    const table = historyOf([
      ['add', '<b>'],
      ['read', null, []],
    ]);
    const forms = explanationForms(checkHistory(table, { model: 'jepsen-set', explain: true }).explanations ?? []);
    expect(forms?.svg).toBeNull();
    expect(forms?.html).toContain('&lt;b&gt;');
    expect(forms?.html).not.toContain('<b>');
  });
});

/** Draws a client operation. The value range is small, so that violations are frequent. */
type Vocabulary = (random: (limit: number) => number) => Done;
const some = (random: (limit: number) => number): readonly number[] => numbers(4).filter(() => random(2) === 0);
const ofSet: Vocabulary = (random) => (random(2) === 0 ? ['add', random(4)] : ['read', null, some(random)]);
const vocabularies: readonly (readonly [model: string, Vocabulary])[] = [
  ['jepsen-set', ofSet],
  ['set-full', ofSet],
  ['jepsen-counter', (random) => (random(3) > 0 ? ['add', random(5) - 2] : ['read', null, random(5) - 2])],
  [
    'total-queue',
    (random): Done => {
      const kind = random(3);
      if (kind === 0) return ['enqueue', random(4)];
      return kind === 1 ? ['dequeue', null, random(4)] : ['drain', null, some(random)];
    },
  ],
  ['jepsen-unique-ids', (random) => ['generate', null, random(20)]],
  ['bank', (random) => ['read', null, { a: random(2), b: random(3) - 1 }]],
  [
    'long-fork',
    (random) => [
      'read',
      null,
      [
        ['r', 'x', random(2) || null],
        ['r', 'y', random(2) || null],
      ],
    ],
  ],
  ['comments', (random) => (random(2) === 0 ? ['write', random(4)] : ['read', null, some(random)])],
  ['sequential', (random) => ['read', null, [random(2) || null, random(2) || null]]],
  ['monotonic', (random) => ['read', null, random(9)]],
];

test.each(vocabularies)('every violation of %s is still a violation after shrinking and re-reading', (model, done) => {
  let violations = 0;
  for (let seed = 1; seed <= 200; seed += 1) {
    const random = randomNumbers(seed);
    const table = historyOf(
      numbers(1 + random(9)).map(() => done(random)),
      random(2) === 0 ? 1 : 2,
    );
    if (checkHistory(table, { model }).kind !== 'invalid') continue;
    for (const asked of modelOrNull(table) === model ? [model, undefined] : [model]) {
      const verdict = checkHistory(table, { model: asked, explain: true });
      violations += 1;
      const minimal = explanationForms(verdict.explanations ?? [])?.minimal ?? [];
      expect(checkHistory(readBack(minimal), { model: asked }), `seed ${seed}`).toMatchObject({
        kind: 'invalid',
        model,
      });
    }
  }
  expect(violations).toBeGreaterThan(20);
});

test.each(['set-full', 'set-linearizable'])('the headline of %s names the element of the witness', (model) => {
  const adds = numbers(40).map((n): Done => ['add', n]);
  const kept = numbers(40).filter((n) => n < 5 || n > 30);
  const table = historyOf([...adds, ['read', null, kept.slice(0, -1)], ['read', null, kept]]);
  const verdict = checkHistory(table, { model, explain: true });
  const witness = verdict.explanations?.find((one) => one.kind === 'plain');
  const operations = numbers(table.size).map((row) => operationOfRow(table, row));
  expect(anomalySentence(operations, verdict)).toContain(`lacked ${JSON.stringify(witness?.operations[0]?.input)},`);
});

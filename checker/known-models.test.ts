import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import { historyModels } from './known-models.ts';
import { type Done, inSequence } from './testing/in-sequence.ts';

/** A violation, and the values that its sentence has to name. */
type Violation = readonly [operations: readonly Done[], ...values: readonly number[]];

const read = (value: unknown): Done => ['read', null, value];
const txn = (...micros: readonly (readonly [string, unknown, unknown])[]): Done => [
  'txn',
  micros.map(([f, key, value]) => [f, key, f.startsWith('r') ? null : value]),
  micros,
];
const hundred = Array.from({ length: 100 }, (_, place) => 700 + place);
const staleRead: Violation = [[['write', 41], ['write', 42], read(41)], 41, 42];
const wrongSum: Violation = [[['add', 41], read(77)], 41, 77];
const sameId: Violation = [
  [
    ['generate', null, 41],
    ['generate', null, 41],
  ],
  41,
];
const lost = (f: string): Violation => [[[f, 41], ...hundred.map((element): Done => [f, element]), read(hundred)], 41];
const madeUp = (f: string): Violation => [[[f, 41], read([41, 77])], 77];
const twice: Violation = [[['add', 41], read([41, 41])], 41];

const violations: Readonly<Record<string, readonly Violation[]>> = {
  'list-append': [[[txn(['append', 'x', 41]), txn(['r', 'x', [41, 77]])], 77]],
  'rw-register': [[[txn(['w', 'x', 41]), txn(['r', 'x', null])], 41]],
  register: [staleRead],
  'etcd-cas': [staleRead],
  'multi-register': [[[txn(['write', 'x', 41]), txn(['read', 'x', 77])], 77]],
  'key-value': [
    [
      [
        ['put', '41'],
        ['get', null, '77'],
      ],
      77,
    ],
  ],
  set: [[[['add', 41], read([])], 41]],
  counter: [wrongSum],
  mutex: [
    [
      [
        ['acquire', null],
        ['acquire', null],
      ],
    ],
  ],
  'fenced-lock': [
    [
      [
        ['acquire', null, 42],
        ['release', null],
        ['acquire', null, 41],
      ],
      41,
      42,
    ],
  ],
  'fifo-queue': [
    [
      [
        ['enqueue', 41],
        ['enqueue', 42],
        ['dequeue', null, 42],
      ],
      41,
      42,
    ],
  ],
  stack: [
    [
      [
        ['push', 41],
        ['push', 42],
        ['pop', null, 41],
      ],
      41,
      42,
    ],
  ],
  'priority-queue': [
    [
      [
        ['insert', 41],
        ['insert', 42],
        ['delete-min', null, 42],
      ],
      41,
      42,
    ],
  ],
  'unique-ids': [sameId],
  bank: [[[read({ a: 20, b: 21 }), read({ a: 20, b: 57 })], 41, 77]],
  broadcast: [lost('broadcast'), madeUp('broadcast')],
  comments: [
    [[['write', 41], ['write', 42], read([42])], 41, 42],
    [[['write', 41, 41, { type: 'fail' }], read([41])], 41],
  ],
  echo: [[[['echo', 41, 77]], 41, 77]],
  'jepsen-counter': [wrongSum],
  'jepsen-set': [lost('add'), madeUp('add')],
  'jepsen-unique-ids': [sameId],
  'long-fork': [
    [
      [txn(['w', 41, 1]), txn(['w', 42, 1]), txn(['r', 41, 1], ['r', 42, null]), txn(['r', 41, null], ['r', 42, 1])],
      41,
      42,
    ],
  ],
  monotonic: [
    [[read(77), read(41)], 41, 77],
    [[read({ 42: 77 }), read(null)], 42, 77],
  ],
  sequential: [[[['write', 41], read([41, null, 40])], 41]],
  sessions: [[[read(77), read(41)], 41, 77]],
  'set-full': [lost('add'), madeUp('add'), twice],
  'set-linearizable': [lost('add'), madeUp('add'), twice, [[['add', 41], read([]), read([41])], 41]],
  'total-queue': [
    [
      [
        ['enqueue', 41],
        ['enqueue', 42],
        ['drain', null, [42]],
      ],
      41,
    ],
    [
      [
        ['enqueue', 41],
        ['drain', null, [41, 77]],
      ],
      77,
    ],
  ],
  watch: [
    [
      [
        ['publish', 41, 2],
        ['publish', 42, 4],
        ['watch', { after: 0 }, [[4, 42]]],
      ],
      41,
    ],
  ],
  log: [
    [
      [
        ['send', 41, 1],
        ['poll', { from: 0 }, [[1, 77]]],
      ],
      41,
      77,
    ],
  ],
};

test('every model has a violation in this test', () => {
  expect(Object.keys(violations).toSorted()).toEqual(historyModels.toSorted());
});

const cases = Object.entries(violations).flatMap(([model, all]) =>
  all.map((one, place) => [model, place, one] as const),
);

test.each(cases)('%s explains violation %i in a sentence with its values', (model, _place, [operations, ...values]) => {
  const verdict = checkHistory(inSequence(...operations), { model, explain: true });
  const evidence = verdict.kind === 'invalid' ? verdict.evidence : [];
  const opening = [verdict.anomaly ?? [], evidence[0]].flat().join(' ');
  expect(opening).toMatch(/^[A-Z\d]\S*( \S+){4,}\.$/);
  if (!/list-append|rw-register/.test(model)) expect(opening).not.toContain('{"');
  for (const value of values) expect(opening).toContain(String(value));
  expect(evidence.filter((line) => /[[{].*…$|"invokeIndex"/.test(line))).toEqual([]);
});

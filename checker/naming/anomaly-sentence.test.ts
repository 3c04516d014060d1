import { expect, test } from 'vitest';
import { sentenceOf } from '../testing/sentence-of.ts';

const txn = (process: number, micros: string, type = 'ok'): string => `${process} ${type} txn ${micros}`;

test.each([
  [
    'register',
    '1 ok write 1; 1 ok write 10; 2 ok read 1',
    'Stale read on n2: x was 1, although the write of 10 had been acknowledged 100 ms earlier.',
  ],
  [
    'register',
    '1 ok write 1; 2 ok read null',
    'Stale read on n2: x was null, although the write of 1 had been acknowledged 100 ms earlier.',
  ],
  [
    'register',
    '1 ok write 1; 3 info write 2; 1 ok read 2; 2 ok read 1',
    'Stale read on n2: x was 1, although a read on n1 had returned 2, a newer value, 100 ms earlier.',
  ],
  [
    'register',
    '3 info write 1; 1 ok read 1; 1 ok write 2; 2 ok read 1',
    /^Stale read on n2: x was 1, although the write of 2/,
  ],
  ['register', '1 ok write 1; 1 ok write 2; 2 ok cas [1,3]', /^Stale read on n2: a compare-and-set found 1 in x/],
  [
    'register',
    '1 ok write 1; 1 ok write 2; 1 final read 1; 2 final read 1',
    'Lost write: x was 1 in every final read, although the write of 2 had been acknowledged 100 ms earlier.',
  ],
  ['register', '1 ok write 1; 1 ok write 2; 1 final read 2; 2 final read 1', /^Stale read on n2/],
  ['register', '1 ok write 1; 1 ok write 2; 1 final read 1; 2 final read 2', /^Stale read on n1/],
  [
    'register',
    '1 ok write 1; 1 ok cas [1,2]; 2 ok cas [1,3]',
    'Lost update: two compare-and-sets changed x from the same 1, to 2 on n1 and to 3 on n2.',
  ],
  [
    'register',
    '1 fail write 1; 2 ok read 1',
    'Read of a failed write on n2: x was 1, although the only attempt to write it failed.',
  ],
  ['register', '2 ok read 7', 'Value from nowhere on n2: x was 7, although no client ever tried to write it.'],
  [
    'register',
    '2 ok read 7; 1 ok write 7',
    'Value from nowhere on n2: x was 7, although no client had yet tried to write it.',
  ],
  // Either write may be the newer one, so either read may be the stale one.
  [
    'register',
    '1 ok write 1 & 2 ok write 2; 3 ok read 1; 1 ok read 2',
    'Stale read on n3 or on n1: x was 1 in one read and 2 in another, although each read began after the other value had been written.',
  ],
  ['stack', '1 ok push 1; 1 ok pop 2', /^Not linearizable: /],
  [
    'counter',
    '1 ok add 1; 2 ok read 0; 2 final read 1',
    'Stale read on n2: x was 0, although increments of 1 in total had been acknowledged.',
  ],
  [
    'counter',
    '3 info add 1; 1 ok read 1; 2 ok read 0',
    /^Stale read on n2: x was 0, although a read on n1 had returned 1/,
  ],
  ['counter', '1 ok add 1; 1 ok add 1; 2 final read 1', /^Lost write: x was at most 1 in the final reads/],
  ['counter', '1 ok add 1; 2 ok read 2', 'Duplicate increment on n2: x was 2, although clients had added at most 1.'],
  ['counter', '1 ok add 1; 1 fail add 1; 2 ok read 2', /^Duplicate or failed increment on n2/],
  [
    'set-full',
    '1 ok add 1; 1 ok add 2; 1 ok add 3; 2 final read [1]',
    'Lost write: x lacked 3 in every final read, although adding it had been acknowledged on n1 100 ms earlier (2 elements are lost).',
  ],
  ['set-full', '1 ok add 1; 1 final read [1]; 2 final read []', /^Stale read on n2: x lacked 1/],
  ['set-full', '1 ok add 1; 2 final read [1,1]', 'Duplicate on n2: x contained 1 more than once.'],
  ['set-full', '1 ok add 1; 2 ok read []; 2 final read [1,7]', /^Value from nowhere on n2: x contained 7/],
  ['set-linearizable', '1 ok add 1; 2 ok read []; 2 final read [1]', /^Stale read on n2: x lacked 1/],
  ['set-linearizable', '1 fail add 1; 2 ok read [1]; 2 final read []', /^Read of a failed write on n2/],
  [
    'total-queue',
    '1 ok enqueue 1; 2 final drain []',
    'Lost write: 1 never came out of x, although its enqueue had been acknowledged on n1.',
  ],
  ['total-queue', '2 final drain [4]', /^Value from nowhere on n2: x delivered 4/],
  [
    'fifo-queue',
    '1 ok enqueue 1; 1 ok dequeue 1; 2 ok dequeue 1',
    'Duplicate: x delivered 1 twice, although it was enqueued only once.',
  ],
  ['fifo-queue', '1 ok enqueue 1; 2 final dequeue null', /^Lost write: 1 never came out of x/],
  [
    'fifo-queue',
    '1 ok enqueue 1; 1 ok enqueue 2; 3 info dequeue null; 2 final dequeue null',
    /^Lost write: 2 acknowledged elements .* at most 1\.$/,
  ],
  [
    'fifo-queue',
    '1 ok enqueue 1; 1 ok enqueue 2; 2 ok dequeue 2; 2 ok dequeue 1',
    /^Reordering on n2: x delivered 2 before 1/,
  ],
  ['fifo-queue', '1 ok enqueue 1; 2 ok dequeue null; 2 ok dequeue 1', /^Stale read on n2: x was empty/],
  ['fifo-queue', '1 fail enqueue 1; 2 ok dequeue 1', /^Read of a failed write on n2/],
  [
    'mutex',
    '1 ok acquire null; 2 ok acquire null',
    'Two lock holders: a client on n2 acquired x, although another on n1 had acquired it 100 ms earlier and had not released it.',
  ],
  ['mutex', '1 ok release null', /^Not linearizable: /],
  ['fenced-lock', '1 ok acquire 1; 1 ok release null; 2 ok acquire 1', /^Duplicate token: /],
  ['fenced-lock', '1 ok acquire 2; 1 ok release null; 2 ok acquire 1', /^Stale token on n2: /],
  ['fenced-lock', '1 ok write 2; 2 ok write 1', /^Write with a stale token on n2: /],
  ['unique-ids', '1 ok generate 7; 2 ok generate 7', 'Duplicate: the identifier 7 was issued on n1 and again on n2.'],
  [
    'bank',
    '1 ok read {"a":5,"b":5}; 2 ok read {"a":4,"b":5}',
    'Wrong total on n2: the accounts of x held 9 instead of 10.',
  ],
  [
    'bank',
    '1 ok read {"a":5,"b":5}; 2 ok read {"a":11,"b":-1}',
    'Negative balance on n2: the account "b" of x held -1.',
  ],
  [
    'sessions',
    '1 ok increment 5; 1 ok read 4',
    'Stale read on n1: x was 4, although the same client had incremented it to 5 on n1 100 ms earlier.',
  ],
  ['sessions', '1 ok read 5; 1 ok increment 5', /^Increment of a stale value on n1/],
  [
    'list-append',
    `${txn(1, '[["append","x",1]]')}; ${txn(2, '[["r","x",[]]]')}; 2 final txn [["r","x",[1]]]`,
    'Stale read on n2: a transaction missed the append of 1 to x, although it had been acknowledged 100 ms earlier.',
  ],
  [
    'list-append',
    `${txn(1, '[["append","x",1]]')}; 2 final txn [["r","x",[]]]`,
    /^Lost write: x lacked 1 in every final read/,
  ],
  [
    'list-append',
    `${txn(1, '[["append","x",1]]', 'fail')}; ${txn(2, '[["r","x",[1]]]')}`,
    /^Read of a failed write on n2: x contained 1/,
  ],
  ['list-append', txn(2, '[["r","x",[9]]]'), /^Value from nowhere on n2: x contained 9/],
  ['list-append', `${txn(1, '[["append","x",1]]')}; ${txn(2, '[["r","x",[1,1]]]')}`, /^Duplicate on n2: x /],
  [
    'list-append',
    `${txn(1, '[["append","x",1],["append","y",1]]')} & ${txn(2, '[["r","x",[]],["r","y",[1]]]')}`,
    /^Read skew on n2: a transaction missed the append of 1 to x, but saw the append of 1 to y/,
  ],
  [
    'list-append',
    `${txn(1, '[["append","x",1],["r","y",[1]]]')} & ${txn(2, '[["append","y",1],["r","x",[1]]]')}`,
    /^Circular information flow: /,
  ],
  [
    'rw-register',
    `${txn(1, '[["w","x",1]]')}; ${txn(2, '[["r","x",null]]')}`,
    /^Stale read on n2: a transaction missed the write of 1 to x/,
  ],
  [
    'rw-register',
    `${txn(1, '[["w","x",1],["w","x",2]]')} & ${txn(2, '[["r","x",1]]')}`,
    /^Intermediate read on n2: x was 1/,
  ],
  [
    'rw-register',
    `${txn(1, '[["r","x",null],["w","x",1]]')} & ${txn(2, '[["r","x",null],["w","x",2]]')}`,
    'Lost update: two transactions, on n1 and on n2, read the same version of x, and both wrote to it.',
  ],
])('%s: %s', (model, history, expected) => {
  const sentence = sentenceOf(history, { model });
  if (typeof expected === 'string') expect(sentence).toBe(expected);
  else expect(sentence).toMatch(expected);
});

test('a valid history has no sentence', () => {
  expect(sentenceOf('1 ok write 1; 2 ok read 1', { model: 'register' })).toBeNull();
});

test('an anomaly that the consistency model allows is not named', () => {
  const lostUpdate = `${txn(1, '[["r","x",null],["w","x",1]]')} & ${txn(2, '[["r","x",null],["w","x",2]]')}`;
  const intermediate = `${txn(1, '[["w","y",1],["w","y",2]]')} & ${txn(2, '[["r","y",1]]')}`;
  const question = { model: 'rw-register', consistency: 'read-committed' };
  expect(sentenceOf(`${lostUpdate}; ${intermediate}`, question)).toMatch(/^Intermediate read/);
});

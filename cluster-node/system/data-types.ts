import type { Held, MicroOperation } from '#cluster-node';
import { invariant, isObject } from '#foundation';
import type { Attempt } from '#interfaces';
import { openingBalance } from '#workloads';

/** An operation of a workload as one transaction. `answer`: what the client returns, from the results (default: nothing). */
export type AsTransaction = Readonly<{
  micros: (attempt: Attempt) => readonly MicroOperation[];
  answer?: (results: readonly Held[], attempt: Attempt) => unknown;
}>;

/** Short names of workloads stand for objects with keys. */
export const workloadAliases: Readonly<Record<string, string>> = {
  set: 'keyed-set',
  queue: 'keyed-queue',
  lock: 'keyed-lock',
};

/** The workloads for which the built-in node has clients. */
export function offeredWorkloads(): readonly string[] {
  return ['register', 'append', 'rw-register', ...Object.keys(dataTypes)];
}

/** The default rate for a single set or queue, whose 2048 elements then last for the default time of a run. */
export function defaultsFor(workload: string = ''): Readonly<{ rate?: string }> {
  return /\bsingle-(set|queue)\b/.test(workload) ? { rate: '30' } : {};
}

/** How the built-in node performs `attempt`; null: it is an operation on a register, or a transaction already. */
export function asTransaction({ f, workload = '' }: Pick<Attempt, 'f' | 'workload'>): AsTransaction | null {
  return dataTypes[workload]?.[f] ?? null;
}

const read = ({ key = '' }: Attempt): readonly MicroOperation[] => [['r', key, null]];
const addOne = ({ key = '' }: Attempt): readonly MicroOperation[] => [['add', key, 1]];
const append = ({ key = '', value }: Attempt): readonly MicroOperation[] => [['append', key, numberIn(value)]];
const first = ([result = null]: readonly Held[]): Held => result;
const firstNumber = ([result]: readonly Held[]): Held => result ?? 0;
const firstList = ([result]: readonly Held[]): Held => result ?? [];

const allLists = (results: readonly Held[]): unknown => results.flatMap((result) => result ?? []);
const take = ({ key = '' }: Attempt): readonly MicroOperation[] => [['take', key, null]];
/** An answer holds the elements of two full lists, so all elements of a single object are spread over two. */
const listsOf = (object: string): readonly string[] => [`${object}/0`, `${object}/1`];
const keep = (object: string, value: unknown): MicroOperation => [
  'append',
  `${object}/${numberIn(value) % 2}`,
  numberIn(value),
];
const readAll = (object: string): readonly MicroOperation[] => listsOf(object).map((list) => ['r', list, null]);
const lock: Readonly<Record<string, AsTransaction>> = {
  acquire: {
    micros: ({ key = 'lock', client }) => [
      ['=', `${key}/holder`, null],
      ['w', `${key}/holder`, client],
      ['add', `${key}/token`, 1],
    ],
    answer: ([, , token = null]) => token,
  },
  release: {
    micros: ({ key = 'lock', client }) => [
      ['=', `${key}/holder`, client],
      ['w', `${key}/holder`, null],
    ],
  },
  write: {
    micros: ({ key, value }) => [
      ['<=', `${key}/newest`, numberIn(value)],
      ['w', `${key}/newest`, numberIn(value)],
    ],
  },
};

/** The operations of each workload that is not one of registers or transactions. */
const dataTypes: Readonly<Record<string, Readonly<Record<string, AsTransaction>>>> = {
  counter: { add: { micros: addOne }, read: { micros: read, answer: firstNumber } },
  monotonic: { increment: { micros: addOne, answer: first }, read: { micros: read, answer: firstNumber } },
  'unique-ids': { generate: { micros: addOne, answer: first } },
  'single-set': {
    add: { micros: ({ value }) => [keep('set', value)] },
    read: { micros: () => readAll('set'), answer: allLists },
  },
  'keyed-set': { add: { micros: append }, read: { micros: read, answer: firstList } },
  'single-queue': {
    enqueue: {
      micros: ({ value }) => [['add', 'queue/size', 1], ['append', 'queue', numberIn(value)], keep('queue', value)],
    },
    // It has to fail if the queue is empty.
    dequeue: {
      micros: () => [
        ['add', 'queue/size', -1],
        ['>=', 'queue/size', 0],
        ['take', 'queue', null],
      ],
      answer: ([, , element = null]) => element,
    },
    // The answer to a dequeue can be lost, and nothing acknowledges an element. So a drain delivers all of them again.
    drain: {
      micros: () => [...readAll('queue'), ...listsOf('queue').map((list): MicroOperation => ['w', list, null])],
      answer: allLists,
    },
  },
  'keyed-queue': { enqueue: { micros: append }, dequeue: { micros: take, answer: first } },
  bank: {
    transfer: {
      micros: ({ key, value }) => {
        invariant(isObject(value), 'a transfer names the accounts and the amount', { value });
        const { from, to, amount } = value;
        const payer = `${key}/${String(from)}`;
        return [
          ['add', payer, -numberIn(amount)],
          ['>=', payer, -openingBalance],
          ['add', `${key}/${String(to)}`, numberIn(amount)],
        ];
      },
    },
    read: {
      micros: ({ key, value }) => accountsIn(value).map((account) => ['r', `${key}/${account}`, null]),
      answer: (results, { value }) =>
        Object.fromEntries(
          accountsIn(value).map((account, place) => [account, openingBalance + Number(results[place])]),
        ),
    },
  },
  'single-lock': lock,
  'keyed-lock': lock,
};

function numberIn(value: unknown): number {
  invariant(typeof value === 'number', 'the data types of the built-in node hold numbers', { value });
  return value;
}

function accountsIn(value: unknown): readonly string[] {
  invariant(Array.isArray(value), 'a read of a bank names its accounts', { value });
  return value.map(String);
}

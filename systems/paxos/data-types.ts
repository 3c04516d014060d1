import type { Held, MicroOperation } from '#cluster-node';
import { invariant } from '#foundation';
import type { Attempt } from '#ports';
import { openingBalance } from '#workloads';
import { isObject } from './client-outcome.ts';

/** An operation of a workload as one transaction. `answer`: what the client returns, from the results (default: nothing). */
export type AsTransaction = Readonly<{
  micros: (attempt: Attempt) => readonly MicroOperation[];
  answer?: (results: readonly Held[], attempt: Attempt) => unknown;
}>;

/** How the built-in node performs `attempt`; null: it is an operation on a register, or a transaction already. */
export function asTransaction({ f, key }: Pick<Attempt, 'f' | 'key'>): AsTransaction | null {
  const type = /^(?<type>[a-z-]+)\d+$/.exec(key ?? '')?.groups?.['type'] ?? '';
  return dataTypes[type]?.[f] ?? null;
}

const read = ({ key = '' }: Attempt): readonly MicroOperation[] => [['r', key, null]];
const addOne = ({ key = '' }: Attempt): readonly MicroOperation[] => [['add', key, 1]];
const append = ({ key = '', value }: Attempt): readonly MicroOperation[] => [['append', key, numberIn(value)]];
const first = ([result = null]: readonly Held[]): Held => result;
const firstNumber = ([result]: readonly Held[]): Held => result ?? 0;
const firstList = ([result]: readonly Held[]): Held => result ?? [];

/** The operations of each data type. The name of a key begins with its type: `counter0`. */
const dataTypes: Readonly<Record<string, Readonly<Record<string, AsTransaction>>>> = {
  counter: { add: { micros: addOne }, read: { micros: read, answer: firstNumber } },
  session: { increment: { micros: addOne, answer: first }, read: { micros: read, answer: firstNumber } },
  ids: { generate: { micros: addOne, answer: first } },
  set: { add: { micros: append }, read: { micros: read, answer: firstList } },
  queue: { enqueue: { micros: append }, dequeue: { micros: ({ key = '' }) => [['take', key, null]], answer: first } },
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
  lock: {
    acquire: {
      micros: ({ key, client }) => [
        ['=', `${key}/holder`, null],
        ['w', `${key}/holder`, client],
        ['add', `${key}/token`, 1],
      ],
      answer: ([, , token = null]) => token,
    },
    release: {
      micros: ({ key, client }) => [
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
  },
};

function numberIn(value: unknown): number {
  invariant(typeof value === 'number', 'the data types of the built-in node hold numbers', { value });
  return value;
}

function accountsIn(value: unknown): readonly string[] {
  invariant(Array.isArray(value), 'a read of a bank names its accounts', { value });
  return value.map(String);
}

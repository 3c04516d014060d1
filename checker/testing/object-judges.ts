import { isDeepStrictEqual } from 'node:util';
import { itemsOf } from '#foundation';
import { base, type ModelJudge } from './model-judge.ts';

const registerValue = (value: number): unknown => (value === 2 ? { list: [2] } : value);

const register: ModelJudge = {
  initial: null,
  requests: ({ value, other }) => [
    ['read', null],
    ['write', registerValue(value)],
    ['cas', [other === 3 ? null : registerValue(other), registerValue(value)]],
  ],
  perform(held, { f, input }) {
    if (f !== 'cas') return f === 'read' ? [held, held] : [input];
    const [from, to] = itemsOf(input);
    return isDeepStrictEqual(from, held) ? [to] : null;
  },
  padding: (fresh) => [
    ['write', fresh],
    ['read', null, fresh],
    ['cas', [fresh, null]],
  ],
};

/** Registers that transactions read and write. One has the name of a property that every JavaScript object inherits. */
export const multiRegister: ModelJudge<ReadonlyMap<unknown, unknown>> = {
  initial: new Map(),
  requests({ value, other }) {
    const accesses = ['x', 'constructor'].flatMap((name) => [
      ['r', name, null],
      ['w', name, value],
    ]);
    return accesses.map((access) => ['txn', [access, accesses[other - 1]]]);
  },
  perform(state, { input }) {
    const next = new Map(state);
    const answer = itemsOf(input)
      .map(itemsOf)
      .map(([f, name, value]) => {
        if (f === 'w') next.set(name, value);
        return [f, name, next.get(name) ?? null];
      });
    return [next, answer];
  },
  padding: (fresh) => [
    ['txn', [['w', 'z', fresh]]],
    ['txn', [['r', 'z', null]], [['r', 'z', fresh]]],
  ],
  trace: 'none',
};

const keyValue: ModelJudge<string> = {
  initial: '',
  requests: ({ value }) => [
    ['get', null],
    ['get', null],
    ['put', `v${value}`],
    ['append', `v${value}`],
    ['delete', null],
  ],
  perform: (text, { f, input }) =>
    f === 'get' ? [text, text] : [f === 'delete' ? '' : `${f === 'append' ? text : ''}${String(input)}`],
  padding: (fresh) => [
    ['put', `v${fresh}`],
    ['get', null, `v${fresh}`],
    ['delete', null],
  ],
};

const set: ModelJudge<readonly number[]> = {
  initial: [],
  requests: ({ value, other }) => [
    ['add', value],
    ['add', other],
    ['remove', other],
    ['contains', other],
    ['read', null],
  ],
  perform(elements, { f, input }) {
    const others = elements.filter((element) => element !== input);
    const has = others.length < elements.length;
    if (f === 'add') return [[...others, Number(input)].sort((one, other) => one - other), !has];
    return f === 'remove' ? [others, has] : [elements, f === 'read' ? elements : has];
  },
  padding: (fresh) => [
    ['add', fresh, true],
    ['remove', fresh, true],
  ],
  trace: 'none',
};

/** A number that starts at 0. */
export const counter: ModelJudge<number> = {
  initial: 0,
  requests: ({ value, other }) => [
    ['read', null],
    ['read', null],
    ['increment', null],
    [other > 2 ? 'add' : 'decrement', value],
  ],
  perform: (sum, { f, input }) =>
    f === 'read' ? [sum, sum] : [sum + Number(input ?? 1) * (f === 'decrement' ? -1 : 1)],
  padding: (fresh) => [
    ['add', fresh],
    ['decrement', fresh],
  ],
};

const mutex: ModelJudge<boolean> = {
  initial: false,
  requests: () => [
    ['acquire', null],
    ['release', null],
  ],
  perform: (isHeld, { f }) => (f === (isHeld ? 'release' : 'acquire') ? [!isHeld] : null),
  // No operation is legal in both states, so none can follow every history.
  padding: (_fresh, isAfter) =>
    isAfter
      ? []
      : [
          ['acquire', null],
          ['release', null],
        ],
};

const fencedLock: ModelJudge<Readonly<{ holder: number | null; fence: number; written: number }>> = {
  initial: { holder: null, fence: base, written: 0 },
  requests: ({ id, other }) => [id % 4 === 0 ? ['write', base + other] : [id % 2 === 1 ? 'acquire' : 'release', null]],
  garbled: ({ f }) => (f === 'acquire' ? [1, 1, 2, 2].map((fence) => base + fence) : []),
  perform(state, { f, input, output, process, type }) {
    if (f === 'write') return Number(input) >= state.written ? [{ ...state, written: Number(input) }] : null;
    if (f === 'release') return state.holder === process ? [{ ...state, holder: null }] : null;
    // Any greater fence is right, so the object takes the recorded one if it can.
    const fence = type === 'ok' ? Math.max(state.fence + 1, Number(output)) : state.fence;
    return state.holder === null ? [{ ...state, holder: process, fence }, fence] : null;
  },
  padding: (fresh, isAfter) =>
    isAfter
      ? [['write', fresh]]
      : [
          ['acquire', null, fresh],
          ['write', fresh],
          ['release', null],
        ],
};

/** A source of identifiers. Any new one is right, so it takes the recorded one if it can. */
export const uniqueIds: ModelJudge<readonly unknown[]> = {
  initial: [],
  requests: () => [['generate', null]],
  perform(given, { output }) {
    const id = output ?? given.length + 1;
    return given.includes(id) ? null : [[...given, id], id];
  },
  padding: (fresh) => [['generate', null, fresh]],
  trace: 'none',
};

/** The values of containers, the smallest first. */
const ascending: readonly unknown[] = [-2, -1, 0, 9, 10, 11, 'a', 'a b', 'a!', 'b', 'c'];

/** A container from whose front values are taken. `put` says where a new value goes. */
function container(
  put: (items: readonly unknown[], item: unknown) => readonly unknown[],
): ModelJudge<readonly unknown[]> {
  return {
    initial: [],
    requests: ({ value }) => [
      ['push', ascending[(value + 4) % 11]],
      ['pop', null],
    ],
    perform: (items, { f, input }) => (f === 'push' ? [put(items, input)] : [items.slice(1), items[0] ?? null]),
    padding: (fresh, isAfter) =>
      isAfter
        ? [['push', -fresh]]
        : [
            ['push', -fresh],
            ['pop', null, -fresh],
          ],
  };
}

/** The judges of the models that promise linearizability. */
export const objectJudges: Readonly<Record<string, ModelJudge>> = {
  register,
  'etcd-cas': { ...register, isRefusal: ({ f }) => f === 'cas' },
  'multi-register': multiRegister,
  'key-value': keyValue,
  set,
  counter,
  mutex,
  'fenced-lock': fencedLock,
  'fifo-queue': container((items, item) => [...items, item]),
  stack: { ...container((items, item) => [item, ...items]), trace: 'none' },
  'priority-queue': {
    ...container((items, item) => ascending.flatMap((value) => [...items, item].filter((each) => each === value))),
    trace: 'none',
  },
  'unique-ids': uniqueIds,
};

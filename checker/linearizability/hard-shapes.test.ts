import { expect, test, vi } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { onlyRows } from '../history/only-rows.ts';
import type { HistoryEvent } from '../history/op.ts';
import { opsOfTable, tableOfOps } from '../history/table-rows.ts';
import { keyValueModel } from '../models/key-value.ts';
import { generateRegisters } from '../testing/generate-registers.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { type CheckOptions, checkLinearizability } from './check-linearizability.ts';
import { partitions } from './partitions.ts';

/** A search reads the clock every few thousand steps, so this limits the work and not the time. */
function clockReadings(timeLimitMs: number): CheckOptions {
  let readings = 0;
  return { now: () => readings++, timeLimitMs };
}

const registers = { seed: 1, keys: 1, hasStaleRead: false };
const staleRead: readonly HistoryEvent[] = [
  { process: 900, type: 'invoke', f: 'write', key: 'easy', value: 1 },
  { process: 900, type: 'ok', f: 'write', key: 'easy', value: 1 },
  { process: 900, type: 'invoke', f: 'read', key: 'easy', value: null },
  { process: 900, type: 'ok', f: 'read', key: 'easy', value: null },
];

test.each(['before', 'after'])('a violation %s a hard key ends the check, which names what is left', (place) => {
  const hard = generateRegisters({ ...registers, operations: 2_000, clients: 200, values: 50, crashPercent: 0 });
  expect(checkLinearizability(hard, 'register', clockReadings(20)).kind).toBe('unknown');
  const events = place === 'before' ? [...staleRead, ...opsOfTable(hard)] : [...opsOfTable(hard), ...staleRead];
  const onInvalid = vi.fn<NonNullable<CheckOptions['onInvalid']>>();
  const result = checkLinearizability(events, 'register', { ...clockReadings(20), onInvalid });
  expect(result.undecided).toMatchObject([{ key: 0, limit: 'steps' }]);
  expect(result.kind === 'invalid' && result.evidence.at(-1)).toBe(
    'The check ended at this violation, before one other key was decided.',
  );
  expect(onInvalid).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ kind: 'invalid' }));
});

test('a violation that another reading of the history may excuse is not announced', () => {
  const events = staleRead.map(({ process, type, f, value }, at) => ({
    process,
    type,
    f,
    value,
    shard: at < 2 ? 'a' : 'b',
  }));
  const onInvalid = vi.fn<NonNullable<CheckOptions['onInvalid']>>();
  expect(() => checkHistory(events, { explain: true, onInvalid })).toThrow('shard');
  expect(onInvalid).not.toHaveBeenCalled();
});

test.each([1, 2, 3])('thousands of different crashed operations need few steps: seed %i', (seed) => {
  const table = generateRegisters({
    ...registers,
    seed,
    operations: 20_000,
    clients: 3,
    values: 100,
    crashPercent: 10,
  });
  expect(checkLinearizability(table, 'register', clockReadings(100)).kind).toBe('valid');
});

// A search that only uses crashed operations sparingly does not decide these.
test.each([41, 58, 97])(
  'a history in which only crashed operations explain many reads needs few steps: seed %i',
  (seed) => {
    const random = randomNumbers(seed);
    const legal = generateRegisters({ ...registers, seed, operations: 250, clients: 6, values: 6, crashPercent: 45 });
    const events = [...opsOfTable(legal)].map((op) =>
      op.type === 'ok' && op.f === 'read' && random(3) === 0 ? Object.assign(op, { value: random(6) }) : op,
    );
    expect(checkLinearizability(events, 'register', clockReadings(5)).kind).toBe('valid');
  },
);

test.each(['register', 'etcd-cas'])('among many keys, each has the verdict that it has alone: %s', (model) => {
  const random = randomNumbers(7);
  const legal = generateRegisters({
    ...registers,
    operations: 3_000,
    keys: 300,
    clients: 60,
    values: 3,
    crashPercent: 10,
  });
  const table = tableOfOps(
    [...opsOfTable(legal)].map((op) =>
      op.type === 'ok' && op.f === 'read' && random(20) === 0 ? Object.assign(op, { value: random(3) }) : op,
    ),
  );
  const alone = partitions(table).filter(
    ({ rows }) => checkLinearizability(onlyRows(table, rows), model).kind === 'invalid',
  );
  const { violations, deciders } = checkLinearizability(table, model);
  expect(alone.length).toBeGreaterThan(10);
  expect(violations.map(({ key }) => key)).toEqual(alone.map(({ key }) => key));
  expect(deciders.find(({ name }) => name === 'as-invoked')?.parts).toBeGreaterThan(50);
});

/** Three clients, each of whose operations takes effect at its invocation or its completion. Some results are wrong. */
function appends(seed: number): readonly HistoryEvent[] {
  const random = randomNumbers(seed);
  const events: HistoryEvent[] = [];
  const running = new Map<number, () => void>();
  let text = '';
  for (let step = 0; step < 24; step += 1) {
    const process = random(3);
    const end = running.get(process);
    running.delete(process);
    if (end !== undefined) {
      end();
      continue;
    }
    const f = ['get', 'get', 'append', 'append', 'append', 'put', 'delete'][random(7)] ?? 'get';
    const given = f === 'get' || f === 'delete' ? null : (['a', 'b', 'ab', ''][random(4)] ?? '');
    const effect = (): string | null => {
      if (f === 'get') return random(6) === 0 ? text.slice(1) : text;
      text = (f === 'append' ? text : '') + (given ?? '');
      return given;
    };
    const early = random(2) === 0 ? { value: effect() } : null;
    events.push({ process, type: 'invoke', f, value: given });
    running.set(process, () => events.push({ process, type: 'ok', f, value: early ? early.value : effect() }));
  }
  return events;
}

test('a key-value store has the verdicts of its model with all states', () => {
  const kinds = Array.from({ length: 600 }, (_, seed) => {
    const { kind } = checkLinearizability(appends(seed), { ...keyValueModel });
    expect(checkLinearizability(appends(seed), keyValueModel).kind, `seed ${seed}`).toBe(kind);
    return kind;
  });
  expect(kinds.filter((kind) => kind === 'invalid').length).toBeGreaterThan(30);
  expect(kinds.filter((kind) => kind === 'valid').length).toBeGreaterThan(30);
});

test('concurrent appends that no result shows need few steps', () => {
  const appended = Array.from({ length: 9 }, (_, process) => ({ process, f: 'append', value: `${process}` }));
  const events: readonly HistoryEvent[] = [
    ...(['invoke', 'ok'] as const).flatMap((type) => appended.map((event) => Object.assign({ type }, event))),
    { process: 0, type: 'invoke', f: 'get', value: null },
    { process: 0, type: 'ok', f: 'get', value: 'other' },
  ];
  expect(checkLinearizability(events, 'key-value', clockReadings(1_000)).kind).toBe('invalid');
});

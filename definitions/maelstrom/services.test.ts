import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { type Service, services } from './services.ts';

const service = (name: string): Service => services(seededRng(1)).get(name) as Service;
const numbers = Array.from({ length: 100 }, (_, number) => number);

test.each(['lin-kv', 'seq-kv'])('%s answers one caller as a single map does', (name) => {
  const store = service(name);
  const ask = (request: Record<string, unknown>) => store(request, 'n1');
  const key = { a: 1, b: 2 };
  expect(ask({ type: 'read', key })).toMatchObject({ type: 'error', code: 20 });
  expect(ask({ type: 'cas', key, from: 0, to: 1 })).toMatchObject({ code: 20 });
  expect(ask({ type: 'cas', key, from: 0, to: [1], create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
  expect(ask({ type: 'cas', key, from: 0, to: 2, create_if_not_exists: true })).toMatchObject({ code: 22 });
  expect(ask({ type: 'cas', key: { b: 2, a: 1 }, from: [1], to: 2 })).toEqual({ type: 'cas_ok' });
  expect(ask({ type: 'read', key })).toEqual({ type: 'read_ok', value: 2 });
  expect(ask({ type: 'delete', key })).toMatchObject({ code: 10 });
});

/** What another caller reads after each write of 0, 1, 2, …; -1: nothing. */
function readsOf(store: Service): readonly number[] {
  return numbers.map((value) => {
    store({ type: 'write', key: 'k', value }, 'n1');
    return Number(store({ type: 'read', key: 'k' }, 'n2')['value'] ?? -1);
  });
}

test('lin-kv is never stale', () => {
  expect(readsOf(service('lin-kv'))).toEqual(numbers);
});

test('seq-kv is stale, but never goes back for one caller', () => {
  const reads = readsOf(service('seq-kv'));
  expect(reads).not.toEqual(numbers);
  expect(reads).toEqual(reads.toSorted((one, other) => one - other));
});

test('the replicas of lww-kv differ, and agree when the writes stop', () => {
  const store = service('lww-kv');
  expect(readsOf(store)).not.toEqual(numbers);
  const later = numbers.map(() => store({ type: 'read', key: 'k' }, 'n2')['value']);
  expect(new Set(later.slice(50)).size).toBe(1);
});

test('the stamps of lin-tso rise', () => {
  const oracle = service('lin-tso');
  expect(numbers.map(() => oracle({ type: 'ts' }, 'n1')['ts'])).toEqual(numbers);
});

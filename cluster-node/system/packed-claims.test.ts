import { expect, test } from 'vitest';
import type { JournalClaim, TimedClaim, TraceClaim } from '#checker';
import { PackedClaims } from './packed-claims.ts';
import type { PackedList } from './packed-list.ts';

const decided = {
  kind: 'decided',
  instance: 7,
  round: 33,
  roundKind: 'fast',
  value: 'a',
  voters: ['n1', 'n2'],
} as const;

function readBack<Claim>(list: PackedList<Claim>, claims: readonly Claim[]): readonly Claim[] {
  for (const claim of claims) list.push(claim);
  return [...list];
}

test('each kind of claim is read back as it was', () => {
  const records: readonly JournalClaim[] = [
    { record: 1, kind: 'start', node: 'n1', promised: 0, votes: 0 },
    { record: 3, kind: 'promise', round: 32 },
    { record: 4, kind: 'vote', instance: 7, round: 33, roundKind: 'fast', value: 'b' },
    { record: 5, kind: 'promise-instance', instance: 7, round: 34 },
    { record: 6, kind: 'vote', instance: 7, round: 34, roundKind: 'classic', value: 'a' },
    { record: 7, kind: 'chosen', instance: 2, value: '' },
  ];
  const events: readonly TraceClaim[] = [
    decided,
    { kind: 'applied', instance: 2, value: '' },
    { ...decided, roundKind: 'classic', voters: ['n1,n2'] },
  ];
  const timed: readonly TimedClaim[] = [
    { ...decided, atNs: 3.6e12 },
    { kind: 'pick', instance: 7, round: 34, reporters: ['n2', 'n1'], atNs: 3.6e12 + 1 },
  ];
  const packed = new PackedClaims();
  expect(readBack(packed.journal(), records)).toEqual(records);
  expect(readBack(packed.trace(), events)).toEqual(events);
  expect(readBack(packed.timed(), timed)).toEqual(timed);
});

test('a record of a journal takes less than ten bytes beside its value', () => {
  const journal = new PackedClaims().journal();
  for (let instance = 1; instance <= 20_000; instance += 1) {
    const value = `value ${instance}`;
    journal.push({ record: 2 * instance, kind: 'vote', instance, round: 385, roundKind: 'fast', value });
    journal.push({ record: 2 * instance + 1, kind: 'chosen', instance, value });
  }
  expect(journal.sizeBytes / journal.length).toBeLessThan(10);
});

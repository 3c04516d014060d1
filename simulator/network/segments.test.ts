import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { segmentsOf } from './segments.ts';

/** The sizes of the first part in many tries. */
function firstSizes(size: number, way: Parameters<typeof segmentsOf>[1]): readonly number[] {
  const rng = seededRng(1);
  const data = Buffer.from(Array.from({ length: size }, (_, at) => at % 251));
  const sizes = Array.from({ length: 300 }, () => {
    const parts = segmentsOf(data, way, rng);
    expect(Buffer.concat(parts).equals(data) && parts.every(({ length }) => length > 0)).toBe(true);
    return parts[0]?.length ?? 0;
  });
  return [...new Set(sizes)].toSorted((one, other) => one - other);
}

test('a large write is cut at the ends of segments, and sometimes elsewhere', () => {
  const sizes = firstSizes(3 * 1448, { isLocal: false, isIdle: true });
  expect(sizes.filter((size) => size % 1448 === 0)).toEqual([1448, 2896]);
  expect(sizes.length).toBeGreaterThan(2);
});

test('a small write is cut only behind other data', () => {
  expect(firstSizes(536, { isLocal: false, isIdle: true })).toEqual([536]);
  expect(firstSizes(2, { isLocal: false, isIdle: false })).toEqual([1, 2]);
});

test('loopback has large segments, and no other cuts', () => {
  expect(firstSizes(32_768, { isLocal: true, isIdle: false })).toEqual([32_768]);
  expect(firstSizes(40_000, { isLocal: true, isIdle: false })).toEqual([32_768]);
});

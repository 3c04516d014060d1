import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { LinkTrouble } from '#interfaces';
import { BadLinks } from './bad-links.ts';

const link = { from: 'n1', to: 'n2' };
const owner = {};

/** The arrivals of a thousand messages of 100 bytes, one in each millisecond. */
function arrivals(trouble: LinkTrouble): readonly (readonly number[])[] {
  const links = new BadLinks(seededRng(7));
  links.begin(owner, [link], trouble);
  return Array.from({ length: 1000 }, (_, atMs) =>
    (links.delaysOf(link, () => 100, atMs) ?? []).map((delayMs) => atMs + delayMs),
  );
}

function isInOrder(times: readonly number[]): boolean {
  return times.every((time, place) => place === 0 || time >= (times[place - 1] ?? 0));
}

test('a slow link delays every message and keeps their order', () => {
  const times = arrivals({ delayMs: 50, jitterMs: 30 }).map(([time = 0]) => time);
  expect(times.every((time, atMs) => time >= atMs + 50 && time <= atMs + 81)).toBe(true);
  expect(isInOrder(times)).toBe(true);
});

test('a link drops, duplicates and reorders messages at the configured rates', () => {
  const share = (some: readonly unknown[]): number => some.length / 1000;
  expect(share(arrivals({ lost: 0.3 }).filter(({ length }) => length === 0))).toBeCloseTo(0.3, 1);
  expect(share(arrivals({ repeated: 0.3 }).filter(({ length }) => length === 2))).toBeCloseTo(0.3, 1);
  const reordered = arrivals({ reordered: 0.3 }).map(([time = 0]) => time);
  expect(isInOrder(reordered)).toBe(false);
  expect(share(reordered.filter((time, atMs) => time > atMs))).toBeCloseTo(0.3, 1);
});

test('a rate-limited link does not exceed its rate', () => {
  const last = arrivals({ bytesPerSecond: 50_000 }).at(-1)?.[0];
  expect(last).toBeCloseTo(2000, -1);
});

test('a flapping link is silent half of the time', () => {
  const silent = arrivals({ flapMs: 100 }).map(({ length }) => length === 0);
  expect(silent.filter(Boolean)).toHaveLength(500);
  expect([silent[0], silent[99], silent[100], silent[199], silent[200]]).toEqual([true, true, false, false, true]);
});

test('two faults on one link add up, and the link recovers when the last one ends', () => {
  const links = new BadLinks(seededRng(7));
  const other = {};
  links.begin(owner, [link], { delayMs: 10 });
  links.begin(other, [link], { delayMs: 5 });
  expect(links.delaysOf(link, () => 100, 0)).toEqual([15]);
  links.end(owner);
  expect(links.delaysOf(link, () => 100, 0)).toEqual([5]);
  expect(links.countsOf(other)).toMatchObject([{ sent: 2, suffered: 2 }]);
  links.end(other);
  expect(links.delaysOf(link, () => 100, 0)).toBeNull();
});

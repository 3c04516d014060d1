import { expect, test } from 'vitest';
import { defaultPool, freeSubnets, isPool, nodeAddress, overlaps } from './subnet.ts';

test('subnets are taken from the pool in order, skipping those in use', () => {
  const free = freeSubnets(defaultPool, ['172.17.0.0/16', '198.18.0.0/24', '198.18.2.0/24', '', 'fd00::/64']);
  expect(free).toHaveLength(510);
  expect(free.slice(0, 2)).toEqual(['198.18.1.0/24', '198.18.3.0/24']);
  expect(free.at(-1)).toBe('198.19.255.0/24');
});

test.each([
  { used: '198.18.0.0/16', first: '198.19.0.0/24', count: 256 },
  { used: '198.18.0.1/16', first: '198.19.0.0/24', count: 256 }, // the address of an interface
  { used: '198.18.0.4/30', first: '198.18.1.0/24', count: 511 },
  { used: '0.0.0.0/0', first: undefined, count: 0 },
])('the used range $used excludes every subnet that it overlaps', ({ used, first, count }) => {
  const free = freeSubnets(defaultPool, [used]);
  expect([free[0], free.length]).toEqual([first, count]);
});

test('a custom pool can be small', () => {
  expect(freeSubnets('10.42.7.0/24', [])).toEqual(['10.42.7.0/24']);
  expect(freeSubnets('10.42.6.0/23', ['10.42.6.0/24'])).toEqual(['10.42.7.0/24']);
});

test.each([
  ['10.42.0.0/16', true],
  ['10.42.7.0/24', true],
  ['10.42.7.0/25', false],
  ['10.0.0.0/7', false],
  ['10.42.0.0', false],
  ['10.42.0.256/16', false],
  ['fd00::/64', false],
])('%s is a pool: %s', (cidr, expected) => expect(isPool(cidr)).toBe(expected));

test('nodes in a subnet get distinct addresses, clear of those that the engine uses', () => {
  const addresses = Array.from({ length: 31 }, (_, index) => nodeAddress('198.19.7.0/24', index));
  expect(addresses[0]).toBe('198.19.7.10');
  expect(new Set(addresses).size).toBe(31);
});

test('ranges overlap when they share an address', () => {
  expect(overlaps('10.5.0.0/16', '10.5.3.0/24')).toBe(true);
  expect(overlaps('10.5.0.0/24', '10.5.1.0/24')).toBe(false);
  expect(overlaps('', '10.5.1.0/24')).toBe(false);
});

import { expect, test } from 'vitest';
import { addressesOf } from './node-network.ts';

test('a container without an address is rejected, because clients would connect to this machine', () => {
  expect(addressesOf([{ IPAddress: '' }]).objection).toBe('its container does not have its own address');
  expect(addressesOf([]).objection).toBe('its container does not have its own address');
});

test('a container has an address in each of its networks', () => {
  const networks = [{ IPAddress: '10.0.0.2', GlobalIPv6Address: '' }, { IPAddress: '10.1.0.2' }];
  expect(addressesOf(networks)).toEqual({ addresses: ['10.0.0.2', '10.1.0.2'], objection: null });
});

test('an IPv6 address is rejected, because partitions would not cut it', () => {
  expect(addressesOf([{ IPAddress: '10.0.0.2', GlobalIPv6Address: 'fd00::2' }]).objection).toContain('fd00::2');
});

import { expect, test } from 'vitest';
import type { AddressPool, ComposeFile, ComposeService } from './compose-file.ts';
import { type ProjectAddresses, projectAddresses } from './project-addresses.ts';

function addresses(services: ComposeFile['services'], pool: AddressPool): ProjectAddresses {
  return projectAddresses({ services }, { key: 'default', pool, path: 'c.yml' });
}

function at(address: string): ComposeService {
  return { networks: { default: { ipv4_address: address } } };
}

test('addresses and the gateway of the file are kept, and other services get addresses that nothing else has', () => {
  const pool = { subnet: '10.5.0.0/16', gateway: '10.5.0.11', aux_addresses: { printer: '10.5.0.12' } };
  expect(addresses({ web: {}, a: at('10.5.0.10'), b: at('10.5.0.1'), apart: { networks: ['x'] } }, pool)).toEqual({
    fixed: { web: '10.5.0.13', a: '10.5.0.10', b: '10.5.0.1' },
    pool,
  });
});

test('replicas get a range without fixed addresses', () => {
  const services = { a: at('10.5.0.2'), b: at('10.5.0.9'), web: { deploy: { replicas: 3 } } };
  expect(addresses(services, { subnet: '10.5.0.0/24' })).toEqual({
    fixed: { a: '10.5.0.2', b: '10.5.0.9' },
    pool: { subnet: '10.5.0.0/24', gateway: '10.5.0.1', ip_range: '10.5.0.16/29' },
  });
});

test('the lowest addresses are left to replicas, within the range of the file', () => {
  const pool = { subnet: '10.5.0.0/24', ip_range: '10.5.0.128/25' };
  expect(addresses({ a: {}, web: { scale: 20 } }, pool).fixed).toEqual({ a: '10.5.0.158' });
});

test('a small subnet is used up before it is refused', () => {
  const services = { a: {}, b: {}, c: {}, d: {}, e: {} };
  expect(new Set(Object.values(addresses(services, { subnet: '10.5.0.0/29' }).fixed)).size).toBe(5);
  expect(() => addresses({ ...services, f: {} }, { subnet: '10.5.0.0/29' })).toThrow('has no address left for f');
});

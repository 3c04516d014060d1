import { expect, test } from 'vitest';
import { containerPorts, listedPorts, portsLabel } from './ports.ts';

test('a service lists its container ports, published ones first', () => {
  const ports = [9000, '8001:8000', '127.0.0.1:7000:7001/tcp', '53:53/udp', '5000-5010:6000-6010', { target: 80 }];
  expect(listedPorts({ ports, expose: ['2380', 8000] })).toEqual([9000, 8000, 7001, 6000, 80, 2380]);
});

test('a pre-existing container lists its published ports, then its exposed ones', () => {
  const Config = { Labels: {}, ExposedPorts: { '2379/tcp': {}, '2380/tcp': {}, '53/udp': {} } };
  const HostConfig = { PortBindings: { '2380/tcp': [{ HostPort: '1' }] } };
  expect(containerPorts({ Config, HostConfig })).toEqual([2380, 2379]);
  expect(containerPorts({ Config: { ...Config, Labels: { [portsLabel]: '99' } }, HostConfig: {} })).toEqual([
    99, 2379, 2380,
  ]);
});

import { expect, test } from 'vitest';
import { containerPorts, listedMappings, listedPorts, portsLabel, publishedLabel, publishedPorts } from './ports.ts';

test('a service lists its container ports, published ones first', () => {
  const ports = [9000, '8001:8000', '127.0.0.1:7000:7001/tcp', '53:53/udp', '5000-5010:6000-6010', { target: 80 }];
  expect(listedPorts({ ports, expose: ['2380', 8000] })).toEqual([9000, 8000, 7001, 6000, 80, 2380]);
});

test('ports of the host lead to ports of the node, whether a file lists them or a container has them', () => {
  const ports = [9000, '127.0.0.1:7000:7001/tcp', '127.0.0.1::81', '53:53/udp', { target: 80, published: '8080' }];
  const labels = { [publishedLabel]: listedMappings({ ports }).join(',') };
  expect(publishedPorts(labels, {})).toEqual({ 7000: 7001, 8080: 80 });
  const bound = { '2379/tcp': [{ HostPort: '32768' }], '2380/tcp': null, '53/udp': [{ HostPort: '53' }] };
  expect(publishedPorts({}, bound)).toEqual({ 32768: 2379 });
});

test('a pre-existing container lists its published ports, then its exposed ones', () => {
  const Config = { Labels: {}, ExposedPorts: { '2379/tcp': {}, '2380/tcp': {}, '53/udp': {} } };
  const HostConfig = { PortBindings: { '2380/tcp': [{ HostPort: '1' }] } };
  expect(containerPorts({ Config, HostConfig })).toEqual([2380, 2379]);
  expect(containerPorts({ Config: { ...Config, Labels: { [portsLabel]: '99' } }, HostConfig: {} })).toEqual([
    99, 2379, 2380,
  ]);
});

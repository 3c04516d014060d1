import { expect, test } from 'vitest';
import { closedProject, withNameServers } from './closed-project.ts';
import { type ComposeService, networksOf } from './compose-file.ts';
import { closedAddresses } from './project-addresses.ts';

const closed = (tool: ComposeService): ComposeService =>
  closedProject({ services: { db: { container_name: 'shop-db' }, tool } }, 'c.yaml').services['tool'] ?? tool;

test.each([{ network_mode: 'host' }, { network_mode: 'bridge' }, { network_mode: 'office' }, { networks: [] }])(
  'a service with %j joins the default network',
  (service) => expect(networksOf(closed(service))).toEqual({ default: null }),
);

test('a service may share the network of another one, but not that of a foreign container', () => {
  const modes = ['none', 'service:db', 'container:shop-db'].map((mode) => closed({ network_mode: mode }).network_mode);
  expect(modes).toEqual(['none', 'service:db', 'service:db']);
  expect(() => closed({ network_mode: 'container:vpn' })).toThrow('"reachesOutside: true"');
});

test('only a name server of the project stays', () => {
  const services = {
    names: { networks: { default: { ipv4_address: '10.5.0.53' } }, dns: '192.0.2.1' },
    api: { dns: ['192.0.2.1', '10.5.0.53'] },
    beside: { network_mode: 'service:api' },
  };
  const file = withNameServers({ services }, new Map([['default', '10.5.0.12']]));
  expect(Object.values(file.services).map(({ dns }) => dns)).toEqual([['10.5.0.12'], ['10.5.0.53'], undefined]);
});

test('this machine does not get the gateway that the file names', () => {
  const services = { db: { networks: { back: { ipv4_address: '10.5.0.10' } } } };
  const pool = { subnet: '10.5.0.0/24', gateway: '10.5.0.254' };
  expect(closedAddresses({ services }, { key: 'back', pool, path: 'c.yaml' })).toEqual({
    fixed: { db: '10.5.0.10' },
    nameServer: '10.5.0.11',
    pool: { subnet: pool.subnet, gateway: '10.5.0.12', aux_addresses: { DefaultGatewayIPv4: '10.5.0.254' } },
  });
});

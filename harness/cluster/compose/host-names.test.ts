import { expect, test } from 'vitest';
import { hostNames, type NamedContainer } from './host-names.ts';

const db: NamedContainer = {
  Id: '0123456789abcdef',
  Name: '/shop-db-1',
  Config: { Hostname: 'first', Domainname: 'shop.test' },
  HostConfig: {},
  NetworkSettings: {
    Networks: { back: { IPAddress: '10.1.0.2', Aliases: ['db'] }, front: { IPAddress: '10.2.0.2', Aliases: null } },
  },
};

test('a container is known by its name, id, host name, aliases and the addresses in all its networks', () => {
  const names = ['shop-db-1', '0123456789ab', 'first', 'first.shop.test', 'db', 'db.back', '10.1.0.2', '10.2.0.2'];
  expect(hostNames(db, [])).toEqual(expect.arrayContaining(names));
});

test('links and extra hosts of peers add names only to the container that they point to', () => {
  const peer: NamedContainer = {
    ...db,
    HostConfig: { Links: ['/shop-db-1:/web/old'], ExtraHosts: ['seed:10.2.0.2', 'mail:10.2.0.9'] },
    NetworkSettings: { Networks: { back: { IPAddress: '10.1.0.3', Links: ['shop-db-1:primary', 'cache:memo'] } } },
  };
  const own = hostNames(db, []);
  expect(hostNames(db, [peer]).filter((name) => !own.includes(name))).toEqual(['old', 'primary', 'seed']);
});

import { expect, test } from 'vitest';
import { OutsideConnections, ownAddresses } from './outside-connections.ts';

const row = (local: string, remote: string, state = '01', inode = 77): string =>
  `  12: ${local} ${remote} ${state} 00000000:00000000 00:00000000 00000000  1000        0 ${inode} 1 0000000000000000\n`;
/** 10.0.0.2:40000 */
const own = '0200000A:9C40';
const mapped = '0000000000000000FFFF0000';
const targetsIn = (table: string, seen = new OutsideConnections(['10.0.0.2', '172.18.0.0/16', 'fd00::2'])) =>
  seen.in(table).map(({ target }) => target);

test.each([
  ['another machine', row(own, '0900000A:1538'), ['10.0.0.9:5432']],
  ['one that has not answered', row(own, '0900000A:1538', '02'), ['10.0.0.9:5432']],
  ['one whose connection is closed', row(own, '0900000A:1538', '06', 0), ['10.0.0.9:5432']],
  ['a mapped address', row(`${mapped}${own}`, `${mapped}0900000A:1538`), ['10.0.0.9:5432']],
  [
    'IPv6',
    row(`000000FD${'0'.repeat(16)}02000000:9C40`, `B80D0120${'0'.repeat(16)}09000000:1538`),
    ['[2001:db8::9]:5432'],
  ],
  ['loopback', row('0100007F:9C40', '0200007F:1538'), []],
  ['mapped loopback', row(`${mapped}0100007F:9C40`, `${mapped}0200007F:1538`), []],
  ['an own address', row('0100007F:9C40', '0200000A:1538'), []],
  ['an own address that has come later', row('0700000A:9C40', '0700000A:1538'), []],
  ['a container of the project', row(own, '050012AC:1538'), []],
  ['a name server', row(own, '0900000A:0035'), []],
])('a connection to %s', (_, table, targets) => {
  expect(targetsIn(table)).toEqual(targets);
});

test('a connection that a server has accepted is no dial, also after that server has ended', () => {
  const seen = new OutsideConnections([]);
  const accepted = row('0200000A:1F90', '0900000A:9C40');
  expect(targetsIn(`${accepted}${row('00000000:1F90', '00000000:0000', '0A')}`, seen)).toEqual([]);
  expect(targetsIn(accepted, seen)).toEqual([]);
});

test('a container of this machine is no other machine, but a neighbour in its network is', () => {
  const at = (address: string) => [
    { address, cidr: `${address}/16`, netmask: '255.255.0.0', family: 'IPv4' as const, mac: '', internal: false },
  ];
  const seen = new OutsideConnections(ownAddresses({ eth0: at('10.0.0.2'), docker0: at('172.17.0.1') }));
  expect(targetsIn(row(own, '020011AC:1538') + row(own, '0900000A:1538'), seen)).toEqual(['10.0.0.9:5432']);
});

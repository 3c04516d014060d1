import { expect, test } from 'vitest';
import { placesOf } from './node-values.ts';
import { clientPlaceValues, placeValues } from './port-placeholders.ts';
import { filled } from './template.ts';

test('a client program gets the addresses at which clients reach the nodes that are up', () => {
  const all = ['n1', 'n2', 'n3'];
  const n1 = { name: 'n1', index: 0, address: '127.0.0.1', port: 81, namedPorts: { sql: 91 }, all };
  const n3 = { ...n1, name: 'n3', index: 2, port: 83, namedPorts: { sql: 93 } };
  const values = clientPlaceValues({ ...n3, cluster: [n1, n3] }, ({ port = 0 }) => port);
  expect(filled('{address} {port} {port:sql} {nodes} {peers:http://@} {nodes:sql:#=@}', values)).toBe(
    '127.0.0.1 83 93 127.0.0.1:81,127.0.0.1:83 http://127.0.0.1:81 n1=127.0.0.1:91,n3=127.0.0.1:93',
  );
});

const container = { name: 'n1', index: 0, address: '198.18.0.11', all: ['n1', 'n2', 'n3'] };

test.each([
  ['{peers}', 'n2:80,n3:80'],
  ['{peers:@=http://@:2380}', 'n2=http://n2:2380,n3=http://n3:2380'],
  ['{peers:--join=@}', '--join=n2 --join=n3'],
  ['{peers:@:{port}}', 'n2:80,n3:80'],
  ['{peers:-m {number}={host}:{port}}', '-m 2=n2:80 -m 3=n3:80'],
])('in a container, %s is %s', (template, expected) => {
  expect(filled(template, placeValues(container, placesOf(container, 80)))).toBe(expected);
});

// The others reach the port 71 of n1 through a proxy at 171.
const local = {
  ...container,
  all: ['n1', 'n2'],
  address: 'h1',
  port: 81,
  peers: { n2: 'h2:82' },
  data: '/data',
  namedPorts: { peer: 71, vote: 61 },
  advertised: { peer: { n1: 'h1:171', n2: 'h2:172' }, vote: { n1: 'h1:161', n2: 'h2:162' } },
};

test.each([
  ['{nodes:peer:member {index} {host} {port}}\n', 'member 0 h1 71\nmember 1 h2 172\n'],
  ['{nodes:peer:member {index} @}', 'member 0 h1:171\nmember 1 h2:172'],
  ['{nodes:s.{number}={address}:{port:peer}:{port:vote};{port}}', 's.1=h1:71:61;81\ns.2=h2:172:162;82'],
  ['seeds:\n  {nodes:- {node}: {address:vote}}\nme: {node}', 'seeds:\n  - n1: h1:161\n  - n2: h2:162\nme: own'],
  [
    '{nodes:peer:[[peer]]\nid = {number} # {mode}\nat = {host}}\n',
    '[[peer]]\nid = 1 # a@b\nat = h1\n[[peer]]\nid = 2 # a@b\nat = h2\n',
  ],
  ['voters={nodes:peer:{number}@{host}}', 'voters=1@h1,2@h2'],
  [
    '[{nodes:peer:{"id":{number},"at":{"url":"@"}}}]',
    '[{"id":1,"at":{"url":"h1:171"}},{"id":2,"at":{"url":"h2:172"}}]',
  ],
  ['{nodes:peer:#=@}\n', 'n1=h1:171,n2=h2:172\n'],
  ['{peers:[{peers}]}', '{peers:[h2:82]}'],
])('in the file of a process, %j is %j', (template, expected) => {
  const values = { ...placeValues(local, placesOf(local, null)), node: 'own', mode: 'a@b' };
  expect(filled(template, values, { isFile: true })).toBe(expected);
});

test('outside of files, a list stays on one line', () => {
  expect(filled('{nodes:{number}=@}', placeValues(local, placesOf(local, null)))).toBe('1=h1:81,2=h2:82');
});

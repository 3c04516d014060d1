import { expect, test } from 'vitest';
import { clientPlaceValues } from './port-placeholders.ts';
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

import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { blockedAttempts, explainRefusal, type ServiceTraces } from './blocked-attempts.ts';

const inside = { names: ['db', 'db.shop_default'], hasAddress: (address: string) => address.startsWith('10.5.0.') };

function targetsOf(traces: Partial<ServiceTraces>, secrets = {}): readonly (string | null)[] {
  return blockedAttempts([{ service: 'api', log: '', ...traces }], inside, secrets).map(({ target }) => target);
}

test.each([
  ['dial tcp 192.0.2.7:5432: connect: no route to host', '192.0.2.7:5432'],
  ['Error: connect ENETUNREACH 192.0.2.7:5432 - Local (0.0.0.0:0)', '192.0.2.7:5432'],
  ['connection to server at "192.0.2.7", port 5432 failed: Connection timed out', '192.0.2.7'],
  ['dial tcp: lookup db.example.com on 192.0.2.53:53: no such host', 'db.example.com'],
  ['Error: getaddrinfo EAI_AGAIN db.example.com', 'db.example.com'],
  ['java.net.UnknownHostException: db.example.com', 'db.example.com'],
  ['curl: (6) Could not resolve host: db.example.com', 'db.example.com'],
  ['bash: line 1: db.example.com: Name or service not known', 'db.example.com'],
  ['Error -3 connecting to db.example.com:6379. Temporary failure in name resolution.', 'db.example.com'],
  ["ERROR 2005 (HY000): Unknown MySQL server host 'db.example.com' (-3)", 'db.example.com'],
  ['bash: /dev/tcp/host.docker.internal/5432: No route to host', 'host.docker.internal'],
  ['main.go:42: no route to host', null],
  ['socket.gaierror: [Errno -3] Temporary failure in name resolution', null],
  ['OSError: [Errno 113] No route to host', null],
])('the line "%s" shows an attempt', (log, target) => expect(targetsOf({ log })).toEqual([target]));

test.each([
  'dial tcp 10.5.0.11:5432: connect: no route to host',
  'connect to db:5432 failed: No route to host',
  'connect ECONNREFUSED 127.0.0.1:5432',
  'connect to [::1]:5432 failed: Network is unreachable',
  'Error: getaddrinfo ENOTFOUND db',
  'dial tcp: lookup db.shop_default on 127.0.0.11:53: no such host',
  'upstream is 192.0.2.7:5432, timeout=5',
  'bash: typo: Name or service not known',
  'version 1.2.3.4.5 timed out',
])('the line "%s" shows none', (log) => expect(targetsOf({ log })).toEqual([]));

test('only the names of other machines count, each once', () => {
  const own = ['db', 'db.corp.example', 'DB.shop_default', 'typo', '11.0.5.10.in-addr.arpa'];
  const lookups = [...own, 'pay.example.com', 'pay.example.com.corp.example'];
  expect(targetsOf({ lookups, log: 'getaddrinfo ENOTFOUND pay.example.com' })).toEqual(['pay.example.com']);
});

test('a connection to a killed peer is no attempt', () => {
  expect(targetsOf({ dialled: ['10.5.0.11:80', '192.0.2.7:80'] })).toEqual(['192.0.2.7:80']);
});

test('a host without a name may be a service that has failed', () => {
  const traces = [
    { service: 'api', log: 'No route to host' },
    { service: 'db', log: '', hasFailed: true },
  ];
  expect(blockedAttempts(traces, inside)).toEqual([]);
});

test('a service that ends because a connect has timed out shows an attempt', () => {
  const after = (call: string): readonly (string | null)[] =>
    targetsOf({ log: `    sock.${call}(sa)\nTimeoutError: timed out\n`, hasFailed: true });
  expect([after('connect'), after('recv')]).toEqual([[null], []]);
});

test('a secret in a name is hidden', () => {
  expect(targetsOf({ lookups: ['Zq81xKpw.example.com'] }, { token: 'Zq81xKpw' })).toEqual(['[token].example.com']);
});

test('a refusal names the key once, and only after an attempt', () => {
  const error = new UsageError('api exited');
  explainRefusal(error, []);
  expect(error.message).toBe('api exited');
  for (const _ of [1, 2]) explainRefusal(error, [{ service: 'api', target: 'pay.example.com' }]);
  expect(error.message.match(/api tried to reach pay\.example\.com\.|"reachesOutside: true"/g)).toHaveLength(2);
});

test('a dial of the address of the clients is an attempt, and a line about a client is none', () => {
  const guarded = { ...inside, guarded: ['10.5.0.9'] };
  const log = 'write tcp 10.5.0.10:80->10.5.0.9:41000: connection timed out';
  expect(blockedAttempts([{ service: 'api', log, dialled: ['10.5.0.9:5432'] }], guarded)).toEqual([
    { service: 'api', target: '10.5.0.9:5432' },
  ]);
  expect(blockedAttempts([{ service: 'api', log }], guarded)).toEqual([]);
});

test('the name of a peer with a search domain is no attempt, if the resolver tries that first', () => {
  const lookups = ['db.corp.example', 'mail.corp.example'];
  expect(targetsOf({ lookups, firstDomains: ['corp.example'] })).toEqual(['mail.corp.example']);
  expect(targetsOf({ lookups })).toEqual(lookups);
});

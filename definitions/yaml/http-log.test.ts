import { expect, test } from 'vitest';
import { invariant } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { type HttpLog, performOnLog } from './http-log.ts';
import { parseRequestLine } from './request-line.ts';
import { loadText, register } from './testing/load-text.ts';

function line(text: string): HttpLog['send'] {
  const parsed = parseRequestLine(text, {});
  invariant(typeof parsed !== 'string', 'the line is correct');
  return parsed;
}

const part = (name: string): HttpLog['offset'] => ({ path: [name], isBase64: false });
const log: HttpLog = {
  send: line('POST /{key} {value} -> id'),
  poll: line('GET /{key}/{from} -> list'),
  commits: { commit: line('PUT /{key} {offset}'), committed: line('GET /{key} -> id') },
  offset: part('id'),
  value: part('text'),
  start: part('first'),
};

function perform(f: string, body: string): Promise<unknown> {
  const answer = async (): Promise<{ status: 200; headers: Record<string, string>; body: string }> => ({
    status: 200,
    headers: {},
    body,
  });
  return performOnLog(log, { read: answer, write: answer, confirm: async () => undefined }, f, { from: 5 });
}

test.each([
  ['send', '{"id":"7"}', '7'],
  ['send', '{"id":"0007"}', '0007'],
  ['poll', '{"first":"006","list":[]}', { start: '006' }],
  ['committed', '{"id":"-1"}', -1],
  ['send', '{"id":18446744073709551615}', '18446744073709551615'],
  ['poll', '{"first":5,"list":[{"id":"17-0","text":"3"}]}', [['17-0', 3]]],
  ['poll', '{"first":6,"list":[{"id":6,"text":3}]}', { start: 6 }],
  ['poll', '{"list":null}', []],
  ['committed', '', null],
  ['committed', '{"id":0}', 0],
])('%s reads the answer %s', async (f, body, result) => {
  expect(await perform(f, body)).toEqual(result);
});

test.each([
  ['send', '{"ok":true}'],
  ['send', '{"id":"1e3"}'],
  ['poll', '{"list":[{"text":3}]}'],
  ['poll', '{"error":"no leader"}'],
  ['committed', '{"error":"no leader"}'],
])('%s has no result with the answer %s', async (f, body) => {
  await expect(perform(f, body)).rejects.toThrow(/no offset|is an error/);
});

const logLine = (more = ''): string => `log: { send: "POST /{key} {value}", poll: "GET /{key}/{from}"${more} }`;

test('a definition has clients for the requests that it lists', () => {
  const alone = loadText(['process: ./kv {port}', logLine()]);
  expect([Object.keys(alone.workloads), alone.without]).toEqual([['log'], expect.arrayContaining(['commit'])]);
  expect(Object.keys(loadText(['process: ./kv {port}', register, logLine()]).workloads)).toEqual(['register', 'log']);
});

test('the revision of registers does not apply to logs', async () => {
  const withRevision = 'register: { read: "GET /{key}", write: "PUT /{key} {value}", revision: header Revision }';
  const { workloads } = loadText(['process: ./kv {port}', withRevision, logLine()]);
  const at = { name: 'n1', index: 0, address: '127.0.0.1' } as ClusterNode;
  expect(await workloads['register']?.(at, {})).toMatchObject({ hasRevisions: true });
  expect(await workloads['log']?.(at, {})).toMatchObject({ hasRevisions: false });
});

test.each([
  [logLine().replace('/{from}', ''), '"poll" needs the placeholder {from}'],
  [logLine(', commit: "PUT /{key} {offset}"'), '"commit" and "committed" belong together'],
])('%s is refused', (text, message) => {
  expect(() => loadText(['process: ./kv {port}', text])).toThrow(message);
});

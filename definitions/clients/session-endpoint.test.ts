import { expect, test } from 'vitest';
import type { Attempt } from '#interfaces';
import { DefiniteFailure, NotConnected, type Session } from '../definition.ts';
import { SessionEndpoint, within } from './session-endpoint.ts';

const timeoutMs = 5000;
const never = (): Promise<never> => new Promise(() => undefined);

function attempt(f: string, value: unknown = null): Attempt {
  return { client: 'c1', sequence: 1, acknowledged: 0, f, key: 'r0', value, isReadOnly: f === 'read' };
}

function endpointWith(perform: Session['perform']): SessionEndpoint<Session> {
  return new SessionEndpoint('n1', () => ({ perform }));
}

test('the result of the session is returned, even if it is not a promise', async () => {
  expect(await endpointWith(async () => 5).attempt(attempt('read'), timeoutMs)).toEqual({ kind: 'ok', value: 5 });
  const synchronous = (() => 6) as unknown as Session['perform'];
  expect(await endpointWith(synchronous).attempt(attempt('read'), timeoutMs)).toEqual({ kind: 'ok', value: 6 });
});

test.each([Number.NaN, [['r', 1, [2, Number.NaN]]]])('a client that returns %o has read nothing', async (value) => {
  const odd = endpointWith(async () => value);
  const error = 'the client returned NaN, which is not a valid value';
  expect(await odd.attempt(attempt('read'), timeoutMs)).toEqual({
    kind: 'rejected',
    error,
    errorKind: 'unknown',
    refusedBy: 'node',
  });
});

test('only a definite failure means that a write had no effect', async () => {
  const refused = endpointWith(() => Promise.reject(new DefiniteFailure('read-only')));
  expect(await refused.attempt(attempt('write', 1), timeoutMs)).toEqual({
    kind: 'rejected',
    error: 'read-only',
    errorKind: 'unknown',
  });
  const broken = endpointWith(() => Promise.reject(new Error('connection reset')));
  expect(await broken.attempt(attempt('write', 1), timeoutMs)).toEqual({
    kind: 'indefinite',
    error: 'connection reset',
    errorKind: 'unknown',
    sent: true,
  });
});

test('a write without a response may have taken effect, but a read has no effect', async () => {
  const silent = endpointWith(never);
  expect(await silent.attempt(attempt('write', 1), 10)).toMatchObject({ kind: 'indefinite', sent: true });
  expect(await silent.attempt(attempt('read'), 10)).toMatchObject({ kind: 'rejected', errorKind: 'timeout' });
});

test('attempts that overlap or belong to different workloads get their own sessions, and all are closed', async () => {
  const [opened, closed, ids]: [string[], string[], unknown[]] = [[], [], []];
  const endpoint = new SessionEndpoint<Session>('n1', (workload = '') => {
    opened.push(workload);
    return { perform: async (_f, _value, _key, request) => ids.push(request?.id), close: () => closed.push(workload) };
  });
  const send = (workload: string, sequence: number): Promise<unknown> =>
    endpoint.attempt({ ...attempt('write', 1), workload, sequence }, timeoutMs);
  await Promise.all([send('register', 1), send('register', 1)]);
  await send('bank', 2);
  await send('register', 3);
  await endpoint[Symbol.asyncDispose]();
  expect([opened, closed]).toEqual([['register', 'register', 'bank'], opened]);
  expect(ids.map((id) => ids.indexOf(id))).toEqual([0, 0, 2, 3]);
});

test('a session is replaced after an error, but not after a definite failure', async () => {
  let opened = 0;
  await using endpoint = new SessionEndpoint('n1', () => {
    opened += 1;
    return {
      perform: async (_f, value) => {
        throw value === 'taken' ? new DefiniteFailure('taken') : new Error('connection reset');
      },
    };
  });
  await endpoint.attempt(attempt('write', 'taken'), timeoutMs);
  await endpoint.attempt(attempt('write', 'lost'), timeoutMs);
  expect(opened).toBe(1);
  await endpoint.attempt(attempt('write', 'taken'), timeoutMs);
  expect(opened).toBe(2);
});

test('an operation is not sent if there is no connection', async () => {
  const endpoint = new SessionEndpoint('n1', () => Promise.reject(new Error('refused')));
  expect(await endpoint.attempt(attempt('write', 1), timeoutMs)).toEqual({
    kind: 'indefinite',
    error: 'not connected: refused',
    errorKind: 'unknown',
    sent: false,
    refusedBy: 'node',
  });
  const late = endpointWith(() => Promise.reject(new NotConnected('refused')));
  expect(await late.attempt(attempt('read'), timeoutMs)).toEqual({
    kind: 'indefinite',
    error: 'refused',
    errorKind: 'unsent',
    sent: false,
    refusedBy: 'node',
  });
});

test('clients that answer without any IO let the event loop turn', async () => {
  let hasTurned = false;
  setImmediate(() => {
    hasTurned = true;
  });
  // After an unknown outcome, a process gets a new endpoint.
  for (let count = 0; count < 1000; count += 1) await endpointWith(async () => 5).attempt(attempt('read'), timeoutMs);
  expect(hasTurned).toBe(true);
});

test('a function of a definition may return a value instead of a promise', async () => {
  expect(await within(true, timeoutMs)).toBe(true);
});

test.each([
  [409, 'value'],
  [503, 'node'],
])('an error with the HTTP status %i is refused by the %s', async (status, refusedBy) => {
  const endpoint = endpointWith(() => Promise.reject(Object.assign(new Error('no'), { status })));
  expect(await endpoint.attempt(attempt('write', 1), timeoutMs)).toMatchObject({ kind: 'indefinite', refusedBy });
});

test.each([
  [{ errorKind: 'not-leader', status: 500 }, 'not-leader'],
  [{ status: 421, message: 'not the leader' }, 'not-leader'],
  [{ code: '25006' }, 'not-leader'],
  [{ cause: Object.assign(new Error('no'), { syscall: 'read' }) }, 'closed'],
])('an error with the fields %j has the kind %s', async (fields, errorKind) => {
  const endpoint = endpointWith(() => Promise.reject(Object.assign(new Error('timeout'), fields)));
  expect(await endpoint.attempt(attempt('read'), timeoutMs)).toMatchObject({ errorKind });
});

test.each([
  [
    'maybe-follower',
    ['no longer the primary', 'NotLeaderError', 'ERR_NOT_LEADER', 'MOVED 3999 host', 'HTTP Error 421'],
  ],
  ['maybe-follower', ['the leader has moved', 'redirect to http://10.0.0.2/kv', 'moved to db.internal:7000']],
  ['maybe-follower', ['moved', 'MOVED 2', '{"error":"redirect"}', '301 Moved Permanently', 'redirect to node 1']],
  ['maybe-follower', ['421 try another', 'GET /kv: 421', 'it answered 421', 'fetch failed: unexpected redirect']],
  ['unknown', ['file was moved at store.py:1042', 'master.db was moved', 'store.py:421', 'redirect table is damaged']],
  ['unknown', ['index file was moved', 'block 421', 'too many redirects in the index', 'not a primary key']],
  ['unknown', ['store.go:42: file moved', 'moved 12 blocks']],
])('the default of "notLeader" gives the kind %s to %j', async (errorKind, errors) => {
  for (const error of errors) {
    const endpoint = endpointWith(() => Promise.reject(new Error(error)));
    expect(await endpoint.attempt(attempt('read'), timeoutMs)).toMatchObject({ error, errorKind });
  }
});

import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { type FailedDefinedStart, failedStart } from './failed-start.ts';

const client = { port: 80, name: '', isForClients: true };
const peer = { port: 82, name: 'peer', isForClients: false };
const start: FailedDefinedStart = {
  driver: 'container',
  system: 'my-kv',
  node: 'n2',
  exit: null,
  readyTimeoutMs: 60_000,
  unready: { stage: 'port', evidence: 'GET /up: connect ECONNREFUSED' },
  command: 'exec server --port 81',
  givenPorts: [client],
  ports: [81, 22],
  log: { path: '/store/n2/node.log', tail: 'loading\n\n  listening on 81\n' },
};

test('a node that never becomes ready is reported with its stage, its ports, the last try, its command and its log', () => {
  const error = failedStart(start);
  expect(error).toBeInstanceOf(UsageError);
  expect(error.message).toBe(
    'my-kv: n2 was not ready within 60 s ("startSeconds"). The start failed at the stage "port". It listens on the ports 22, 81, but not on port 80. ' +
      'The last try: GET /up: connect ECONNREFUSED. Its command: `exec server --port 81`. Its log ends with: loading / listening on 81 (/store/n2/node.log)',
  );
});

test('a closed port is shown with its placeholder', () => {
  expect(failedStart({ ...start, givenPorts: [client, peer] }).message).toContain(
    'not on port 80 or port 82 ({port:peer}).',
  );
});

const answered = { stage: 'readiness', evidence: '503' } as const;

test.each<[string, Partial<FailedDefinedStart>]>([
  ['process', { exit: 'exited with status 2' }],
  ['port', { ports: [], unready: answered }],
  ['port', { ports: null }],
  ['port', { givenPorts: [client, peer], ports: [80] }],
  ['port', { givenPorts: [client, peer], ports: [82], unready: answered }],
  ['readiness', { givenPorts: [client, peer], ports: [80], unready: answered }],
  ['readiness', { ports: [80] }],
])('the stage is "%s" after %j', (stage, changes) => {
  expect(failedStart({ ...start, ...changes }).message).toContain(`at the stage "${stage}"`);
});

test.each<[Partial<FailedDefinedStart>, boolean]>([
  [{ exit: 'exited with status 0', hasSurvivors: true }, true],
  [{ exit: 'exited with status 0', hasSurvivors: false }, false],
  [{ exit: 'exited with status 0' }, false],
  [{ exit: 'exited with status 1', hasSurvivors: true }, false],
])('only a command that has left a process behind is told to stay in the foreground: %j', (changes, isTold) => {
  expect(failedStart({ ...start, ...changes }).message.includes('foreground')).toBe(isTold);
});

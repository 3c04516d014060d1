import { expect, test } from 'vitest';
import type { Attempt, Completion, PlannedOp } from '#interfaces';
import { standaloneClock } from '../../../cluster-node/simulator/environment/virtual-clock.ts';
import { ProcessClient } from './process-client.ts';

const op: PlannedOp = { process: 3, f: 'write', key: 'r0', value: 1, atNs: 0 };
const lost: Completion = { kind: 'indefinite', error: 'timeout', sent: true };
const notSent: Completion = { kind: 'indefinite', error: 'refused', sent: false };
const ok: Completion = { kind: 'ok', value: 1 };

type Sent = Readonly<{ node: string; attempt: Attempt; timeoutMs: number; atMs: number }>;
type Answers = Readonly<Record<string, Readonly<{ afterMs: number; completion: Completion }>>>;

function clientOf(answers: Answers) {
  const clock = standaloneClock();
  const sent: Sent[] = [];
  const closed: string[] = [];
  const client = new ProcessClient({
    client: 'run/3',
    clock,
    connect: (node) => ({
      node,
      attempt: async (attempt, timeoutMs) => {
        sent.push({ node, attempt, timeoutMs, atMs: clock.nowNs() / 1e6 });
        const answer = answers[node];
        await clock.sleep(answer?.afterMs ?? 0);
        return answer?.completion ?? lost;
      },
      [Symbol.asyncDispose]: async () => {
        closed.push(node);
      },
    }),
  });
  return { client, clock, sent, closed };
}

const n1 = { node: 'n1', afterMs: 0 };

test('each op has its own sequence number, all lower ones are acknowledged, and a resend repeats the request', async () => {
  const { client, sent } = clientOf({ n1: { afterMs: 1, completion: ok } });
  await client.perform(op, [n1], 5000);
  await client.perform(op, [n1, n1], 5000);
  expect(sent.map(({ attempt }) => [attempt.client, attempt.sequence, attempt.acknowledged])).toEqual([
    ['run/3', 1, 1],
    ['run/3', 2, 2],
    ['run/3', 2, 2],
  ]);
  expect(sent[1]?.attempt).toEqual(sent[2]?.attempt);
});

test('with several ops in flight, a retry acknowledges those that have completed since', async () => {
  const { client, sent } = clientOf({ n1: { afterMs: 3000, completion: ok }, n2: { afterMs: 1, completion: ok } });
  const n2 = { node: 'n2', afterMs: 0 };
  const first = client.perform(op, [{ ...n2, afterMs: 500 }], 5000);
  const second = client.perform(op, [n1, { node: 'n1', afterMs: 1000 }], 5000);
  await Promise.all([first, second]);
  await client.perform(op, [n2], 5000);
  expect(sent.map(({ attempt }) => [attempt.sequence, attempt.acknowledged])).toEqual([
    [2, 1],
    [1, 1],
    [2, 2],
    [3, 3],
  ]);
});

test('the first definite response wins, whichever attempt returns it', async () => {
  const { client, clock } = clientOf({ n1: { afterMs: 5000, completion: lost }, n2: { afterMs: 20, completion: ok } });
  expect(await client.perform(op, [n1, { node: 'n2', afterMs: 0 }], 5000)).toEqual({ ...ok, answeredBy: 'n2' });
  expect(clock.nowNs()).toBe(20e6);
});

test('a retry respects the deadline of the op, and does not start after a response', async () => {
  const silent = clientOf({ n1: { afterMs: 5000, completion: lost }, n2: { afterMs: 10, completion: ok } });
  await silent.client.perform(op, [n1, { node: 'n2', afterMs: 1000 }], 5000);
  expect(silent.sent.map(({ node, timeoutMs, atMs }) => [node, timeoutMs, atMs])).toEqual([
    ['n1', 5000, 0],
    ['n2', 4000, 1000],
  ]);
  const quick = clientOf({ n1: { afterMs: 10, completion: ok } });
  await quick.client.perform(op, [n1, { node: 'n2', afterMs: 1000 }], 5000);
  await quick.clock.sleep(2000);
  expect(quick.sent.map(({ node }) => node)).toEqual(['n1']);
});

test('an op counts as sent when any of its attempts was', async () => {
  const { client } = clientOf({ n1: { afterMs: 1, completion: notSent }, n2: { afterMs: 9, completion: lost } });
  expect(await client.perform(op, [n1, { node: 'n2', afterMs: 0 }], 5000)).toEqual(lost);
  expect(await client.perform(op, [n1], 5000)).toEqual(notSent);
});

test('disposing closes every connection', async () => {
  const { client, closed } = clientOf({});
  await client.perform(op, [n1, { node: 'n2', afterMs: 0 }], 5000);
  await client[Symbol.asyncDispose]();
  expect(closed).toEqual(['n1', 'n2']);
});

test('a rejection with a receipt counts only if no other attempt can have had an effect', async () => {
  const receipt = { node: 'n2', isPassedOn: false, answers: [] };
  const rejected: Completion = { kind: 'rejected', error: 'busy', receipt };
  const outcomeWith = (completion: Completion, afterMs = 0): Promise<Completion> =>
    clientOf({ n1: { afterMs: 1, completion: rejected }, n2: { afterMs: 50, completion } }).client.perform(
      op,
      [n1, { node: 'n2', afterMs }],
      5000,
    );
  expect(await outcomeWith({ ...ok, receipt })).toEqual({
    ...ok,
    answeredBy: 'n2',
    receipt: { ...receipt, isPassedOn: true },
  });
  expect(await outcomeWith(lost)).toEqual(lost);
  expect(await outcomeWith(notSent)).toEqual(rejected);
  expect(await outcomeWith(ok, 1000)).toEqual(rejected);
});

test.each([
  ['an update that has succeeded', 'write', 'ok', false, [0, 1000]],
  ['no update that has failed', 'write', 'rejected', false, [0]],
  ['no read', 'read', 'ok', false, [0]],
  ['nothing after its end', 'write', 'ok', true, [0]],
] as const)('a client with receipts later repeats %s', async (_, access, kind, isClosed, timesMs) => {
  const receipt = { node: 'n1', isPassedOn: false, answers: [] };
  const completion: Completion = kind === 'ok' ? { ...ok, receipt } : { kind, error: 'busy', receipt };
  const { client, clock, sent } = clientOf({ n1: { afterMs: 1, completion } });
  await client.perform(
    { ...op, workload: 'register', rules: { access, records: 'request' } },
    [n1, { ...n1, afterMs: 1000 }],
    5000,
  );
  expect(clock.nowNs()).toBe(1e6);
  if (isClosed) await client[Symbol.asyncDispose]();
  await clock.sleep(2000);
  expect(sent.map(({ atMs }) => atMs)).toEqual(timesMs);
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readProcessStat, waitUntil } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { type ClientProgram, ProgramSession } from './program-session.ts';

const folder = suiteFolder('ballotproof-client-');

/** A client whose program answers each operation `op` with the value of `expression`. */
function sessionOf(expression: string, more: Partial<ClientProgram> = {}): ProgramSession & Disposable {
  writeFileSync(
    join(folder, 'client.mjs'),
    `import { createInterface } from 'node:readline';
     for await (const line of createInterface({ input: process.stdin })) {
       const op = JSON.parse(line);
       console.log(${expression});
     }`,
  );
  const session = new ProgramSession({
    command: `"${process.execPath}" client.mjs n1`,
    folder,
    workload: 'register',
    ...more,
  });
  return Object.assign(session, { [Symbol.dispose]: () => session.close() });
}

test('a program receives operations, and the client returns its results', async () => {
  using session = sessionOf(
    'JSON.stringify({ type: op.f === "cas" ? "fail" : "ok", value: [op.key, op.value], error: "no" })',
  );
  expect(await session.perform('write', 5, 'r0')).toEqual(['r0', 5]);
  expect(await session.perform('read', null, 'r1')).toEqual(['r1', null]);
  await expect(session.perform('cas', [1, 2], 'r0')).rejects.toMatchObject({ name: 'DefiniteFailure', message: 'no' });
});

test('a result keeps all digits of its numbers, and the spelling of its texts', async () => {
  using session = sessionOf(`'{"type":"ok","value":[9007199254740993,"0012",12]}'`);
  expect(await session.perform('read', null, 'r0')).toEqual(['9007199254740993', '0012', 12]);
});

test('a program learns the workload and the request id, and may get keys as numbers', async () => {
  using session = sessionOf(
    'JSON.stringify({ type: "ok", value: [["r", op.value[0][1], [typeof op.value[0][1], op.workload, op.requestId]]] })',
    { workload: 'append', hasNumberKeys: true },
  );
  const result = await session.perform('txn', [['r', 'a3', null]], undefined, { id: 5 });
  expect(result).toEqual([['r', 'a3', ['number', 'append', 5]]]);
});

test('a program may name the node that answered', async () => {
  using session = sessionOf('JSON.stringify({ type: "ok", ...(op.value === 1 && { node: "n3" }) })');
  await session.perform('write', 1, 'r0');
  expect(session.answeredBy).toBe('n3');
  await session.perform('write', 2, 'r0');
  expect(session.answeredBy).toBeUndefined();
});

test('a program may report an unknown outcome', async () => {
  using session = sessionOf('JSON.stringify({ type: "info", error: "timeout" })');
  await expect(session.perform('write', 5, 'r0')).rejects.toMatchObject({ name: 'Error', message: 'timeout' });
});

test.each([
  [
    'writes nonsense',
    '"hello"',
    'the client program wrote "hello" instead of a result such as {"type":"ok","value":5}',
  ],
  ['writes another object', '"{}"', 'the client program wrote "{}" instead of a result'],
  ['ends', 'process.exit(3)', 'the client program ended with status 3'],
  ['ends with an error', '(console.error("no driver"), process.exit(1))', 'ended with status 1: no driver'],
])('a program that %s is reported in one line', async (_what, expression, expected) => {
  using session = sessionOf(expression);
  await expect(session.perform('read', null, 'r0')).rejects.toThrow(expected);
});

test('a missing program is reported', async () => {
  const session = new ProgramSession({ command: './no-such-program', folder, workload: 'register' });
  await expect(session.perform('read', null, 'r0')).rejects.toThrow(/ended with status 127: .*no-such-program/);
});

test('closing terminates an unresponsive program', async () => {
  const session = sessionOf('await new Promise(() => setInterval(() => {}, 1000))');
  let isOver = false;
  session.perform('read', null, 'r0').catch(() => {
    isOver = true;
  });
  session.close();
  expect(await waitUntil(() => isOver, { timeoutMs: 120_000 })).toBe(true);
});

test('the kind of an error comes from the result, or from the text of "notLeader"', async () => {
  using session = sessionOf('JSON.stringify({ type: "fail", ...op.value })', { followerText: 'standby' });
  await expect(session.perform('write', { error: 'a standby' })).rejects.toHaveProperty('errorKind', 'not-leader');
  await expect(session.perform('write', { errorKind: 'unsent' })).rejects.toHaveProperty('errorKind', 'unsent');
});

test.each([
  'echo starting >&2; CLIENT',
  'cd . && CLIENT # a comment',
  'MODE=a CLIENT',
  'exec CLIENT',
  'true\nCLIENT\n',
  'if true; then CLIENT; fi',
])('the client is a shell command: %j', async (command) => {
  const client = `sh -c 'read line; echo "{\\"type\\":\\"ok\\",\\"value\\":5}"'`;
  const session = new ProgramSession({ command: command.replace('CLIENT', client), folder, workload: 'register' });
  expect(await session.perform('read', null, 'r0').finally(() => session.close())).toBe(5);
});

test.each([
  ['is closed', 'sleep 100', true],
  ['ends by itself', 'exit 3', false],
])('the children of a client end when it %s', async (_how, rest, closes) => {
  const command = `read line; sleep 100 & echo "{\\"type\\":\\"ok\\",\\"value\\":$!}"; ${rest}`;
  const session = new ProgramSession({ command, folder, workload: 'register' });
  const pid = Number(await session.perform('read', null, 'r0'));
  if (closes) session.close();
  else await expect(session.perform('read', null, 'r0')).rejects.toThrow('ended with status 3');
  expect(await waitUntil(() => (readProcessStat(pid)?.state ?? 'Z') === 'Z', { timeoutMs: 20_000 })).toBe(true);
});

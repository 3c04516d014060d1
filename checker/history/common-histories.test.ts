import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { checkHistory, type HistoryCheckOptions, type HistoryVerdict } from '../check-history.ts';
import { readTable } from './read-table.ts';

/* Typical histories from other tools and custom recorders, each with its correct verdict. */

let directory = '';
beforeEach(() => {
  directory = testFolder('history-');
});

type Checked = Readonly<{ verdict: HistoryVerdict; tornTail: boolean; notes: string }>;

async function check(content: string | Uint8Array, options: HistoryCheckOptions = {}): Promise<Checked> {
  const path = join(directory, 'history');
  await writeFile(path, content);
  const { table, hasRealTime, tornTail, notes } = await readTable(path, { byKey: 'auto' });
  return { verdict: checkHistory(table, { hasRealTime, ...options }), tornTail, notes: notes.join(' ') };
}

const kindOf = async (content: string | Uint8Array, options?: HistoryCheckOptions): Promise<string> =>
  (await check(content, options)).verdict.kind;

const edn = (process: number | string, type: string, f: string, value: string, rest = ''): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${rest}}\n`;
const json = (process: unknown, type: string, f: string, value: unknown): string =>
  `${JSON.stringify({ process, type, f, value })}\n`;

/** Writes 5, then 6; process 2 reads `answer`. */
const twoWrites = (answer: string, line: (op: string) => string): string =>
  [
    '0\t:invoke\t:write\t5',
    '0\t:ok\t:write\t5',
    ':nemesis\t:info\t:kill\t#object[db$kill 0x1f "db$kill@1f"]',
    '1\t:invoke\t:write\t6',
    '1\t:ok\t:write\t6',
    '2\t:invoke\t:read\tnil',
    `2\t:ok\t:read\t${answer}`,
    '3\t:invoke\t:write\t7',
    '3\t:info\t:write\t7\t[:timeout "a] b"]',
  ]
    .map((op) => `${line(op)}\n`)
    .join('');

describe('Jepsen output', () => {
  test.each<[string, (op: string) => string]>([
    ['history.txt', (op) => op],
    ['history.txt with spaces for tabs', (op) => op.replaceAll('\t', '   ')],
    ['jepsen.log', (op) => `2024-05-01 10:11:12,345{GMT}\tINFO\t[jepsen worker 3] jepsen.util: ${op}`],
    ['a newer jepsen.log', (op) => `2024-05-01 10:11:12,345{GMT}\tINFO\t[jepsen worker 3] jepsen.print: ${op}`],
    ['the console', (op) => `INFO\t[jepsen worker 3] jepsen.util: ${op}`],
    ['an older console', (op) => `INFO [2019-05-01 10:11:12,345] jepsen worker 3 - jepsen.util ${op}`],
    ['the console in colour', (op) => `\u001b[32mINFO\u001b[0m  jepsen.util - ${op}`],
  ])('%s shows a stale read', async (_form, line) => {
    expect(await kindOf(twoWrites('5', line))).toBe('invalid');
    expect(await kindOf(twoWrites('6', line))).toBe('valid');
  });

  test('messages from other loggers and stack traces are skipped', async () => {
    const log = twoWrites('6', (op) => `INFO\t[jepsen worker 3] jepsen.util: ${op}`);
    const trace =
      'WARN\t[w] jepsen.core: Process 3 crashed {:type :invoke, :f :read}\njava.io.IOException: x\n\tat a.b(C.java:1)\n';
    expect(await kindOf(`INFO\t[main] jepsen.os: setting up\n${trace}${log}${trace}`)).toBe('valid');
  });

  test('a line of history.txt that is not an operation is rejected', async () => {
    await expect(check(`0\t:invoke\t:write\t1\nwrite 1 done\n`)).rejects.toThrow(':2:1: expected a line of Jepsen');
  });

  test.each([
    [':[write', ':2:7: expected the name of a keyword'],
    ['"wr\\ite"', ':2:10: expected'],
  ])('the damaged function %s is rejected with its place', async (f, message) => {
    await expect(check(`0\t:invoke\t:write\t1\n0\t:ok\t${f}\t1\n`)).rejects.toThrow(message);
  });

  test('the log of another program is rejected because it has no operations', async () => {
    await expect(check('2024-05-01 INFO app - started\n2024-05-01 INFO app - write 1 ok\n')).rejects.toThrow(
      "expected a line of Jepsen's log or history.txt",
    );
  });

  test('the function of a transaction may be nil', async () => {
    const text = '0\t:invoke\tnil\t[[:append 1 1] [:r 1 nil]]\n0\t:ok\tnil\t[[:append 1 1] [:r 1 [1]]]\n';
    expect((await check(text)).verdict).toMatchObject({ kind: 'valid', model: 'list-append' });
  });

  test('a history is found in a run directory, or in its parent through the link', async () => {
    const run = join(directory, 'store', 'register', '20240501');
    await mkdir(run, { recursive: true });
    await writeFile(join(run, 'history.txt'), '0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n');
    await symlink(join('register', '20240501'), join(directory, 'store', 'latest'));
    for (const path of [run, join(directory, 'store')]) expect((await readTable(path)).table.size).toBe(1);
    await writeFile(join(run, 'history.edn'), '');
    await expect(readTable(run)).rejects.toThrow('history.edn:1:1: expected events');
  });
});

describe('there is no verdict without a successful operation', () => {
  test.each([
    ['no operation', '[]'],
    ['faults alone', edn(':nemesis', 'info', 'start', 'nil')],
    ['timeouts alone', edn(0, 'invoke', 'write', '3') + edn(0, 'info', 'write', '3')],
    ['failures alone', edn(0, 'invoke', 'txn', '[[:append 1 1]]') + edn(0, 'fail', 'txn', '[[:append 1 1]]')],
  ])('%s', async (_what, text) => {
    expect(await kindOf(text)).toBe('unknown');
  });
});

describe('operations with start and end times', () => {
  const porcupine = (client: number, input: object, output: object, [call, end]: readonly [number, number]): string =>
    `${JSON.stringify({ ClientId: client, Input: input, Call: call, Output: output, Return: end }, null, 2)}\n`;
  const put = (value: string): object => ({
    Type: 'txn',
    Txn: {
      Conditions: null,
      OperationsOnSuccess: [{ Type: 'put-operation', Put: { Key: 'k', Value: { Value: value } } }],
    },
  });
  const range = { Type: 'range', Range: { Start: 'k', End: '', Limit: 0, Revision: 0 } };
  const found = (value: string): object => ({ Range: { KVs: [{ Key: 'k', Value: { Value: value } }], Count: 1 } });

  test.each([
    ['a stale read', 'a', 'invalid'],
    ['a right read', 'b', 'valid'],
  ])("etcd's robustness tests: %s", async (_what, answer, kind) => {
    const written = porcupine(1, put('a'), { Txn: {} }, [1, 2]) + porcupine(1, put('b'), { Txn: {} }, [3, 4]);
    expect(await kindOf(porcupine(2, range, found(answer), [5, 6]) + written)).toBe(kind);
  });

  test('etcd: a failed write may have taken effect, and a failed read carries no information', async () => {
    const lost =
      porcupine(1, put('a'), { Error: 'timeout' }, [1, 2]) + porcupine(3, range, { Error: 'timeout' }, [1, 2]);
    expect(await kindOf(lost + porcupine(2, range, found('a'), [5, 6]))).toBe('valid');
    expect(await kindOf(lost + porcupine(2, range, { Range: { KVs: [] } }, [5, 6]))).toBe('valid');
  });

  test.each([
    ['conditions', { ...put('a'), Txn: { Conditions: [{ Key: 'k' }] } }, 'conditions in'],
    ['a range of keys', { Type: 'range', Range: { Start: 'a', End: 'b' } }, 'a range of keys in'],
    ['a lease', { Type: 'leaseRevoke', LeaseRevoke: {} }, '"leaseRevoke" in'],
  ])('etcd: %s are rejected by name', async (_what, input, message) => {
    await expect(check(porcupine(1, input, {}, [1, 2]))).rejects.toThrow(message);
  });

  const remove = { Type: 'txn', Txn: { OperationsOnSuccess: [{ Type: 'delete-operation', Delete: { Key: 'k' } }] } };
  const deleted = (Deleted: number, Revision: number): object => ({ Txn: { Results: [{ Deleted }] }, Revision });
  const foundAt = (ModRevision: number): object => ({
    Range: { KVs: [{ Value: { Value: 'a' }, ModRevision }] },
    Revision: 7,
  });

  test.each([
    ['valid', remove, deleted(1, 8), 'legal order'],
    ['invalid', put('b'), { Revision: 6 }, 'Revision went back'],
    ['invalid', put('b'), { Revision: 7 }, 'Revision used twice'],
    ['invalid', remove, deleted(0, 7), 'found 0 keys'],
    ['invalid', range, foundAt(5), 'of revision 5'],
  ])('etcd: revisions and counts are checked: %s %j %j', async (kind, input, output, text) => {
    const before = porcupine(1, put('a'), { Revision: 7 }, [1, 2]) + porcupine(2, range, foundAt(7), [3, 4]);
    const { verdict } = await check(before + porcupine(2, input, output, [5, 6]));
    expect(verdict).toMatchObject({ kind, evidence: expect.arrayContaining([expect.stringContaining(text)]) });
  });

  test('etcd: a watch report is refused by name', async () => {
    await expect(check('{"Request":{"Key":"a"},"Responses":[]}\n')).rejects.toThrow('a watch report of etcd');
  });

  test('etcd: the file of a single client is not a complete history', async () => {
    await expect(check(porcupine(4, range, found('a'), [5, 6]))).rejects.toThrow('found only those of client 4');
  });

  test('numeric operation codes, as in the MIT 6.824 labs', async () => {
    const store = (answer: string): string =>
      porcupine(0, { Op: 1, Key: 'k', Value: 'x' }, { Value: '' }, [1, 4]) +
      porcupine(1, { Op: 2, Key: 'k', Value: 'y' }, { Value: '' }, [5, 6]) +
      porcupine(0, { Op: 0, Key: 'k', Value: '' }, { Value: answer }, [7, 8]);
    expect(await kindOf(store('xy'))).toBe('valid');
    expect(await kindOf(store('x'))).toBe('invalid');
  });

  test.each([
    ['that touch are concurrent', 10, 'valid'],
    ['that do not touch are ordered', 11, 'invalid'],
  ])('operations %s', async (_what, start, kind) => {
    const write = { process: 'a', f: 'write', value: 1, start: 5, end: 10 };
    const read = { process: 'b', f: 'read', value: null, start, end: 20 };
    expect(await kindOf(`${JSON.stringify(write)}\n${JSON.stringify(read)}\n`)).toBe(kind);
  });

  test('times may be dates with nanoseconds', async () => {
    const at = (ns: number): string => `2024-05-01T10:11:12.00000000${ns}Z`;
    const write = { client_id: 'a', op: 'write', value: 1, start_time: at(1), end_time: at(2) };
    const read = { client_id: 'b', op: 'read', result: null, start_time: at(3), end_time: at(4) };
    expect(await kindOf(JSON.stringify([read, write]))).toBe('invalid');
  });

  test.each([
    ['push 1 1 2\npush 2 3 4\npop 2 5 6\npop 1 7 8\npop -1 9 10', 'valid'],
    ['push 1 1 2\npush 2 3 4\npop 1 5 6\npop 2 7 8', 'invalid'],
    ['# queue\n0 enq 1 1 2\n1 enq 2 3 4\n0 deq 1 5 6', 'valid'],
    ['# queue\n0 enq 1 1 2\n1 enq 2 3 4\n0 deq 2 5 6', 'invalid'],
  ])('PolyLin: %j is %s', async (text, kind) => {
    expect(await kindOf(text)).toBe(kind);
  });

  const tipocket = (action: string, proc: number, data: unknown): string =>
    `${JSON.stringify({ action, proc, data })}\n`;
  test.each([
    ['the value from before the first write', 10, 'valid'],
    ['two values that nobody wrote', 11, 'invalid'],
  ])('TiPocket: a register may be read with %s', async (_what, second, kind) => {
    const read = (value: number): string =>
      tipocket('invoke', 1, { Op: 0, Value: 0 }) + tipocket('return', 1, { Value: value, Ok: true });
    const lostWrite = tipocket('invoke', 2, { Op: 1, Value: 15 }) + tipocket('return', 2, { Unknown: true });
    expect(await kindOf(read(10) + read(second) + lostWrite + read(15) + tipocket('dump', 0, 7))).toBe(kind);
  });
});

describe('completions without invocations', () => {
  test('of transactions are checked without real time', async () => {
    const ok = (process: number, value: string): string => `{:process ${process}, :type :ok, :value ${value}}\n`;
    const circular = ok(0, '[[:append :x 1] [:r :y [1]]]') + ok(1, '[[:append :y 1] [:r :x [1]]]');
    expect((await check(circular)).verdict).toMatchObject({ kind: 'invalid', model: 'list-append' });
    expect(await kindOf(ok(0, '[[:append :x 1]]') + ok(1, '[[:r :x nil]]'))).toBe('valid');
    await expect(check(ok(0, '[[:append :x 1]]') + edn(1, 'invoke', 'txn', '[[:r :x nil]]'))).rejects.toThrow(
      'The beginning of the history is missing',
    );
  });

  test('of registers are rejected, with a suggested fix', async () => {
    await expect(check(edn(0, 'ok', 'write', '1'))).rejects.toThrow('record when each operation begins');
  });
});

describe('fields that no checker reads are ignored', () => {
  test.each([
    ':time -1',
    ':time 1714550000123456789',
    ':time "2024-05-01T10:11:12Z"',
    ':time 1/3',
    ':latency ##Inf',
    ':error #error {:cause "x" :trace [[a.B$fn__1 invoke "B.clj" -2]]}',
    ':client #object[db.Client 0x7a2a2c83 "db.Client@7a2a2c83"]',
    ':client #<Client db.Client@7a2a2c83>',
  ])('%s', async (field) => {
    expect(
      await kindOf(edn(0, 'invoke', 'read', 'nil', `, ${field}`) + edn(0, 'ok', 'read', 'nil', `, ${field}`)),
    ).toBe('valid');
  });

  test('NaN, as Python writes it', async () => {
    const event = (type: string): string =>
      `{"process":0,"type":"${type}","f":"write","value":"NaN","load":[NaN,-Infinity]}\n`;
    const read = json(0, 'invoke', 'read', null) + json(0, 'ok', 'read', 'NaN');
    expect(await kindOf(event('invoke') + event('ok') + read)).toBe('valid');
    await expect(check(event('invoke').replace('"NaN"', 'NaN'))).rejects.toThrow(
      'an exactly representable number, found NaN',
    );
  });
});

describe('clients', () => {
  test('may have names', async () => {
    const text = json('b', 'invoke', 'write', 1) + json('b', 'ok', 'write', 1) + json('a', 'invoke', 'read', null);
    expect(await check(text + json('a', 'ok', 'read', 1))).toMatchObject({
      verdict: { kind: 'valid' },
      notes: 'Processes were numbered: b is process 0, a is process 1.',
    });
  });

  test('may continue after a timeout, and the write may still take effect', async () => {
    const lost = json(4, 'invoke', 'write', 1) + json(4, 'info', 'write', 1);
    const read = (value: number | null): string => json(4, 'invoke', 'read', null) + json(4, 'ok', 'read', value);
    expect((await check(lost + read(null) + read(1))).notes).toContain('process 4 is process 5 from event 2 on');
    expect(await kindOf(lost + read(null) + read(1))).toBe('valid');
    expect(await kindOf(lost + read(1) + read(null))).toBe('invalid');
  });
});

describe('values', () => {
  const written = (one: string, other: string, read: string): string =>
    [one, other].map((value) => edn(0, 'invoke', 'write', value) + edn(0, 'ok', 'write', value)).join('') +
    edn(1, 'invoke', 'read', 'nil') +
    edn(1, 'ok', 'read', read);

  test.each([
    ['lists', '[1 [2]]', '[1 [3]]'],
    ['maps', '{:a 1, :b [1 2]}', '{:a 2}'],
    ['integers beyond 2^53', '1764309581234176001', '1764309581234176002'],
    ['hexadecimal integers', '0xFFFFFFFFFFFFFFFF', '0xFFFFFFFFFFFFFFFE'],
  ])('of a register may be %s', async (_what, one, other) => {
    expect(await kindOf(written(one, other, other))).toBe('valid');
    expect(await kindOf(written(one, other, one), { explain: true })).toBe('invalid');
  });

  test('read as strings but written as numbers are different, and the message says so', async () => {
    const { verdict } = await check(written('8', '9', '"9"'));
    expect(verdict).toMatchObject({
      kind: 'invalid',
      evidence: expect.arrayContaining([expect.stringContaining('9 was written as a number and read as a string')]),
    });
  });

  test('unique ids may be of any size', async () => {
    const generate = (process: number, id: string): string =>
      edn(process, 'invoke', 'generate', 'nil') + edn(process, 'ok', 'generate', id);
    expect(await kindOf(generate(0, '9007199254740992') + generate(1, '9007199254740993'))).toBe('valid');
    expect(await kindOf(generate(0, '9007199254740993') + generate(1, '9007199254740993'))).toBe('invalid');
  });
});

describe('responses are compared with their invocations', () => {
  test.each([
    ['shorter', '[[:r 1 nil]]'],
    ['in another order', '[[:append 2 5] [:r 1 nil]]'],
    ['about another key', '[[:r 3 nil] [:append 2 5]]'],
    ['with another element', '[[:r 1 nil] [:append 2 6]]'],
  ])('a response that is %s is rejected', async (_what, answer) => {
    const call = '[[:r 1 nil] [:append 2 5]]';
    await expect(check(edn(7, 'invoke', 'txn', call) + edn(7, 'ok', 'txn', answer))).rejects.toThrow(
      ':2:1: expected process 7 to answer its txn (event 0, counted from 0) with the same micro-operations',
    );
  });

  test('the first response without its key is reported', async () => {
    const operations = edn(0, 'invoke', 'write', '["x" 1]') + edn(0, 'ok', 'write', '["x" 1]');
    const read = (answer: string): string => edn(1, 'invoke', 'read', '["x" nil]') + edn(1, 'ok', 'read', answer);
    await expect(check(operations + read('["x" 1]') + read('1'))).rejects.toThrow(
      'event 5, counted from 0: expected a pair of a key and a value as response to read ["x",null], with the same key, found 1',
    );
  });
});

test.each([
  ['types in capitals', (line: string) => line.replace('"invoke"', '"INVOKE"').replace('"ok"', '"OK"')],
  ['keywords in JSON', (line: string) => line.replaceAll(/"(invoke|ok|write)"/g, '":$1"')],
  ['commas behind the lines', (line: string) => line.replaceAll('\n', ',\n')],
])('JSON with %s is read', async (_what, changed) => {
  expect(
    await kindOf(
      changed(
        json(0, 'invoke', 'write', 1) +
          json(0, 'ok', 'write', 1) +
          json(0, 'invoke', 'read', null) +
          json(0, 'ok', 'read', 1),
      ),
    ),
  ).toBe('valid');
});

describe('a file truncated inside its last event', () => {
  const start = json(0, 'invoke', 'read', null) + json(0, 'ok', 'read', null);
  const events = start.trimEnd().split('\n');
  test.each([
    ['lines', `${start}{"process":1,"type":"inv`],
    ['a list', `[${events.join(',\n')},\n{"process":1,"type":"inv`],
    ['a list, between two events', `[${events.join(',\n')}`],
    ['EDN', `${edn(0, 'invoke', 'read', 'nil')}${edn(0, 'ok', 'read', 'nil')}{:process 1, :type :ok, :f "a`],
  ])('is checked without that event: %s', async (_form, text) => {
    expect(await check(text)).toMatchObject({ verdict: { kind: 'valid' }, tornTail: true });
  });

  test('is distinguished from a file with a missing bracket in the middle', async () => {
    const broken = edn(0, 'invoke', 'write', '[1') + edn(0, 'ok', 'write', '1') + edn(1, 'invoke', 'read', 'nil');
    await expect(check(edn(2, 'invoke', 'read', 'nil') + broken)).rejects.toThrow(':2:');
  });
});

test.each([
  ['5', 'valid'],
  ['4', 'invalid'],
])('a cas may be [key from to] among pairs: a read of %s is %s', async (read, kind) => {
  const done = (f: string, asked: string, answer = asked): string =>
    edn(0, 'invoke', f, asked) + edn(0, 'ok', f, answer);
  const writes = done('write', '[:x 4]') + done('cas', '[:x 4 5]') + done('write', '[:y 9]');
  expect(await kindOf(writes + done('read', '[:x nil]', `[:x ${read}]`))).toBe(kind);
});

test.each([
  ['the return value of an insert', '[1] call push(7)\n[1] return false\n', 'no return value'],
  ['an unknown type in a log', 'INFO - 0\t:invoke\t:read\tnil\nINFO - 0\t:okay\t:read\t1\n', ':2:'],
])('%s is refused, and not skipped', async (_what, text, message) => {
  await expect(check(text)).rejects.toThrow(message);
});

describe('text around a history', () => {
  const history = json(0, 'invoke', 'read', null) + json(0, 'ok', 'read', null);
  test.each([
    ['a title', `Run 5 (ok)\n===\n${history}`, 'The text above line 3'],
    ['a code block', `See "run 5":\n\`\`\`json\n${history}\`\`\`\nthanks\n`, 'Only the code block'],
  ])('%s is skipped, with a note', async (_what, text, note) => {
    expect(await check(text)).toMatchObject({ verdict: { kind: 'valid' }, notes: expect.stringContaining(note) });
  });

  test.each([
    ['the rest of an event', `rite","value":1}\n${history}`, 'expected a history in one of'],
    ['a second code block', `\`\`\`\n${history}\`\`\`\n\`\`\`\n${history}\`\`\`\n`, 'expected one code block'],
  ])('%s is rejected', async (_what, text, message) => {
    await expect(check(text)).rejects.toThrow(message);
  });
});

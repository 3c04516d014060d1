import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { expectOneScreen } from './testing/screen-limits.ts';
import type { Ended } from './testing/start-ballotproof.ts';

const examples = join(import.meta.dirname, '..', 'examples', 'histories');
const example = (name: string): string => join(examples, name);

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'ballotproof-check-'));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Writes a temporary file with this content, and returns its path. */
function fileOf(name: string, content: string | Uint8Array): string {
  const path = join(directory, name);
  writeFileSync(path, content);
  return path;
}

const check = (...args: readonly string[]): Promise<Ended> => callBallotproof('check', ...args);

const event = (process: number, type: string, f: string, value: unknown): string =>
  `${JSON.stringify({ process, type, f, value })}\n`;
const added = [1, 2].map((value) => event(0, 'invoke', 'add', value) + event(0, 'ok', 'add', value)).join('');
const addedAndRead = `${added}${event(1, 'invoke', 'read', null)}${event(1, 'ok', 'read', [1])}`;
const transactions = (...values: readonly unknown[]): string =>
  values.map((value, process) => event(process, 'invoke', 'txn', value) + event(process, 'ok', 'txn', value)).join('');

describe('a standalone history file', () => {
  test.each([
    ['stale-read.jsonl', 1, 'INVALID as register\nViolation:  Stale read'],
    ['write-skew.edn', 1, 'INVALID as list-append\nViolation:  Write skew: '],
    ['write-skew.edn', 1, '\nDetails:    G2-item: [["r","x",[]],["append","y",1]] by process 0 '],
    ['bank.edn', 1, 'INVALID as bank\n'],
    ['sessions.txt', 1, 'Without times, serializable includes the order of each session.\n'],
    ['queues-by-key.json', 0, 'VALID as fifo-queue\nChecked:    3 operations in 2 parts'],
  ])('%s is checked with the model inferred from its operations', async (name, status, words) => {
    const { stdout, stderr, ...ended } = await check(example(name));
    expectOneScreen(stdout);
    expect([ended.status, stderr, unwrapped(stdout)]).toEqual([status, '', expect.stringContaining(words)]);
  });

  test.each([
    ['--model', ['queues-by-key.json', '--model', 'total-queue'], 1, 'as total-queue'],
    [
      '--consistency',
      ['write-skew.edn', '--consistency', 'snapshot-isolation'],
      0,
      'no anomaly that snapshot-isolation',
    ],
    ['--consistency of sessions', ['sessions.txt', '--consistency', 'read-atomic'], 0, 'a replay has verified it'],
    [
      'a level without a complete method',
      ['write-skew.edn', '--consistency', 'cursor-stability'],
      0,
      'VALID as list-append (not proved: ',
    ],
    ['a level with several meanings', ['write-skew.edn', '--consistency', 'repeatable-read'], 1, "is Adya's level"],
    ['a level that cannot be decided', ['write-skew.edn', '--consistency', 'PRAM'], 2, 'cannot be decided'],
    ['--initial of a bank', ['bank.edn', '--initial', '{"0": 10, "1": 7}'], 1, 'held 20 instead of 17'],
    ['--format', ['stale-read.jsonl', '--format', 'json'], 1, 'read as json'],
    ['--by-key', ['queues-by-key.json', '--by-key'], 0, 'in 2 parts'],
    ['limits that suffice', ['bank.edn', '--time-limit', '30', '--memory', '256'], 1, 'INVALID as bank'],
    ['limits with units', ['bank.edn', '--time-limit', '2m', '--memory', '2G'], 1, 'INVALID as bank'],
  ])('honors %s', async (_what, [name = '', ...flags], status, words) => {
    const { stdout, ...ended } = await check(example(name), ...flags);
    expect([ended.status, stdout]).toEqual([status, expect.stringContaining(words)]);
  });

  test('--initial sets the initial values of registers', async () => {
    const path = fileOf('registers.jsonl', transactions([['read', 'x', 5]]));
    expect((await check(path, '--model', 'multi-register')).status).toBe(1);
    expect((await check(path, '--model', 'multi-register', '--initial', '{"x": 5}')).status).toBe(0);
  });

  test('--unwritten-reads controls whether reads of unwritten values are allowed', async () => {
    const path = fileOf('rubbish.jsonl', transactions([['r', 'x', 7]], [['w', 'x', 1]]));
    expect(await check(path)).toMatchObject({ status: 0, stdout: expect.stringContaining('possible-initial-read') });
    const strict = await check(path, '--unwritten-reads', 'garbage-read');
    expect(strict).toMatchObject({ status: 1, stdout: expect.stringContaining('garbage-read: 1 case.') });
    expect((await check(path, '--unwritten-reads', 'ignored')).status).toBe(0);
  });

  const r = (key: string, value: number): unknown => ['r', key, value];
  const w = (key: string, value: number): unknown => ['w', key, value];
  const done = (process: number, ...value: readonly unknown[]): string =>
    event(process, 'invoke', 'txn', value) + event(process, 'ok', 'txn', value);
  const halfSeen = (): string => done(0, w('x', 1)) + done(0, w('x', 2), w('y', 2)) + done(1, r('x', 1), r('y', 2));
  const readSkew = (): string =>
    done(0, w('x', 1), w('y', 1)) + done(0, r('x', 1), w('x', 2), w('y', 2)) + done(1, r('x', 1), r('y', 2));

  test.each([
    ['--linearizable-keys', 'serializable', halfSeen],
    ['--sequential-keys', 'serializable', halfSeen],
    ['--wfr-keys', 'consistent-view', readSkew],
  ])('%s orders register versions, and other models reject it', async (flag, model, history) => {
    const path = fileOf('half.jsonl', history());
    expect((await check(path, '--consistency', model)).status).toBe(0);
    expect((await check(path, '--consistency', model, flag)).status).toBe(1);
    expect(await check(example('write-skew.edn'), flag)).toMatchObject({
      status: 254,
      stderr: expect.stringMatching(/^.*apply to transactions over registers only, and the model is list-append\n$/),
    });
  });

  test('--json prints the verdict, with details under the keys that Jepsen uses', async () => {
    const { status, stdout } = await check(example('bank.edn'), '--json');
    expect([status, JSON.parse(stdout)]).toMatchObject([
      1,
      {
        version: 2,
        verdict: { kind: 'invalid', model: 'bank', details: { 'valid?': false, 'error-count': 1 } },
        file: { format: 'edn', events: 6, hasRealTime: true, operations: { ok: 3, fail: 0, info: 0 } },
      },
    ]);
    expect(stdout.trimEnd().split('\n')).toHaveLength(1);
  });

  test('the operations of a set fit several models, so --model is required', async () => {
    const path = fileOf('set.jsonl', addedAndRead);
    expect(await check(path)).toMatchObject({
      status: 254,
      stderr: expect.stringContaining('specify one: set, set-full'),
    });
    for (const model of ['set', 'set-full', 'jepsen-set']) expect((await check(path, '--model', model)).status).toBe(1);
  });

  test('may be compressed, and may have no events', async () => {
    expect((await check(fileOf('set.jsonl.gz', gzipSync(addedAndRead)), '--model', 'set')).status).toBe(1);
    expect((await check(fileOf('none.edn', '[]'))).stdout).toContain('UNKNOWN');
  });
});

describe('the way a file was read', () => {
  const mapped = ['--fields', 'outcome=fate', '--outcomes', 'good=ok', '--outcomes', 'busy=fail'];

  test('is one line below the verdict, and part of --json', async () => {
    const summary =
      'Read as whole operations, with process=client, f=op, key, value, outcome=fate, start, end. Ignored fields: node.';
    const text = unwrapped((await check(example('own-fields.jsonl'), ...mapped)).stdout);
    const lines = text.split('\n').map((line) => line.trim());
    expect([lines[0], lines.includes(summary)]).toEqual(['VALID as register', true]);
    const { stdout } = await check(example('own-fields.jsonl'), ...mapped, '--json');
    expect(JSON.parse(stdout)).toMatchObject({ file: { fields: { summary, ignored: ['node'] } } });
  });

  test.each([
    [{ name: 'demo' }, 0, 'Read the list history as events'],
    [{ initial: 5 }, 254, 'the ignored field "initial" could change the verdict'],
    [{ pending: [{ f: 'write', value: 2 }] }, 254, 'expected one list of operations, found "pending" and "history"'],
  ])('in an object with %j around the list', async (around, status, words) => {
    const history = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'read', value: null }));
    const { stdout, stderr, ...ended } = await check(fileOf('wrapped.json', JSON.stringify({ ...around, history })));
    expect([ended.status, stdout + stderr]).toEqual([status, expect.stringContaining(words)]);
  });
});

describe('--claims', () => {
  const votes = ['n1', 'n2', 'n3'].map((node) =>
    JSON.stringify({ event: 'vote', node, instance: 0, round: 1, value: 'a' }),
  );

  test.each([
    ['3/2/2', false],
    ['3/1/2', true],
  ])('with the quorums %s warns: %s', async (quorums, isWarned) => {
    const { stdout } = await check('--claims', fileOf('claims.jsonl', votes.join('\n')), '--quorums', quorums);
    expect(stdout.includes('\nWarning:    The quorums are unsafe')).toBe(isWarned);
  });

  test.each([
    ['.', 'is a directory'],
    ['none.jsonl', 'does not exist'],
  ])('refuses the path %s', async (name, words) => {
    const ended = await check('--claims', join(directory, name), '--quorums', '3/2/2');
    expect(ended).toMatchObject({ status: 254, stderr: expect.stringContaining(words) });
  });
});

describe('a usage error prints one line to stderr and exits with 254', () => {
  test.each([
    [['stale-read.jsonl', '--model', 'stak'], 'unknown model "stak"; did you mean "stack"? Known: list-append, '],
    [['stale-read.jsonl', '--format', 'jsno'], '--format "jsno" is unknown; did you mean "jsonl"? Known: auto, jsonl'],
    [['write-skew.edn', '--consistency', 'serialisable'], 'did you mean "serializable"?'],
    [['bank.edn', '--consistency', 'serializable'], 'applies to transactions and registers only'],
    [['sessions.txt', '--consistency', 'strict-serializable'], 'has no real-time order'],
    [['sessions.txt', '--model', 'register'], 'has no real-time order'],
    [['stale-read.jsonl', '--by-key'], 'expected a pair of a key and a value'],
    [['stale-read.jsonl', '--initial', '{"x": 1}'], 'name no key of this history'],
    [['bank.edn', '--initial', 'ten'], '--initial takes JSON'],
    [['bank.edn', '--initial', '{"0": "ten"}'], 'account "0" of a bank must hold a number'],
    [['bank.edn', '--unwritten-reads', 'maybe'], '--unwritten-reads "maybe" is unknown'],
    [['bank.edn', '--time-limit', '0'], '--time-limit takes a time from 1ms'],
    [['bank.edn', '--memory', '1'], '--memory takes a size from 64MB'],
    [['bank.edn', '--modle', 'bank'], "unknown option '--modle' (Did you mean --model?)"],
    [['bank.edn', '--model', 'list-append'], 'a transaction is a list of micro-operations'],
    [['bank.edn', '--format', 'jsonl'], 'bank.edn:1:'],
    [['nowhere.edn'], 'nowhere.edn'],
    [
      ['own-fields.jsonl'],
      'the ignored field "fate" ("good", "busy") could change the verdict. If it is the outcome, add --fields outcome=fate',
    ],
    [['own-fields.jsonl', '--fields', 'outcome=fate'], 'own-fields.jsonl:1:1: the outcome "fate": "good" is not known'],
    [['own-fields.jsonl', '--fields', 'fate'], '--fields takes pairs such as'],
    [['own-fields.jsonl', '--fields', 'outcom=fate'], 'did you mean "outcome"?'],
    [['own-fields.jsonl', '--outcomes', 'good=yes'], '--outcomes "yes" is unknown'],
    [['sessions.txt', '--order', 'time'], 'apply to JSON and EDN'],
  ])('%j', async ([name = '', ...flags], line) => {
    const { status, stdout, stderr } = await check(example(name), ...flags);
    expect([status, stdout, stderr]).toEqual([254, '', expect.stringContaining(line)]);
    expect(stderr.trimEnd().split('\n')).toHaveLength(1);
  });

  test('a directory is treated as a run, and its plan sets the model', async () => {
    expect(await check(directory, '--model', 'set')).toMatchObject({
      status: 254,
      stderr: expect.stringContaining('--model applies only to history files'),
    });
    expect((await check(directory)).status).toBe(254);
  });

  test('empty and binary files are rejected', async () => {
    expect(await check(fileOf('empty.edn', ''))).toMatchObject({
      status: 254,
      stderr: expect.stringContaining('expected events, found an empty file'),
    });
    expect(await check(fileOf('noise', Uint8Array.of(0xff, 0xfe, 0x00, 0x80)))).toMatchObject({
      status: 254,
      stderr: expect.stringMatching(/^.+\n$/),
    });
  });
});

test('help lists every model and format, and ends with an example that can be pasted', async () => {
  const { status, stdout } = await check('--help-all');
  expect(status).toBe(0);
  for (const word of ['list-append', 'set-full', 'priority-queue', 'jepsen-log', 'read-atomic']) {
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(word);
  }
  const last = stdout.trimEnd().split('\n').at(-1) ?? '';
  const [, args = ''] = /^ +npx ballotproof check (.+)$/.exec(last) ?? [];
  expect((await check(...args.split(' '))).status).toBe(1);
});

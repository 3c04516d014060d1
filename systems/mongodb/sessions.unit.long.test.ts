import type { Document } from 'mongodb';
import { describe, expect, test } from 'vitest';
import { DefiniteFailure, type Settings } from '../../definitions/definition.ts';
import { mongodb } from './mongodb.ts';
import { sessions } from './sessions.ts';
import { type Answer, scriptedRouter } from './testing/scripted-router.ts';

type Operation = readonly [workload: string, f: string, value: unknown, key?: string];

const write: Operation = ['register', 'write', 5, 'r0'];
const read: Operation = ['register', 'read', null, 'r0'];
const cas: Operation = ['register', 'cas', [5, 6], 'r0'];
const add: Operation = ['set', 'add', 5];
const txn: Operation = ['append', 'txn', [['append', 'a0', 1]]];

const done = { ok: 1, n: 1, nModified: 1 };
const unreplicated = { writeConcernError: { code: 64, errmsg: 'waiting for replication timed out' } };
const transient = { ok: 0, errorLabels: ['TransientTransactionError'] };
const aborted = { ...transient, code: 251 };
const steppedDown = { ok: 0, code: 11_602, errmsg: 'operation was interrupted' };

/** Performs one operation with the real driver. */
async function perform([workload, f, value, key]: Operation, answers: readonly Answer[], settings: Settings = {}) {
  using router = await scriptedRouter(answers);
  const open = sessions({ minHeartbeatFrequencyMS: 1 })[workload];
  const session = await open?.(router.at, { ...mongodb.settings, ...settings });
  const outcome = await session?.perform(f, value, key).then(
    () => 'ok',
    (error: unknown) => (error instanceof DefiniteFailure ? 'fail' : 'info'),
  );
  await session?.close?.();
  return { outcome, commands: router.commands, names: router.commands.map((command) => Object.keys(command)[0]) };
}

test.each<[string, Operation, Answer, string]>([
  ['an acknowledged write', write, done, 'ok'],
  ['a write without a response', write, 'hang up', 'info'],
  ['a write that missed its write concern', write, { ...done, ...unreplicated }, 'info'],
  ['a write at a primary that steps down', write, steppedDown, 'info'],
  ['an add without a response', add, 'hang up', 'info'],
  ['a read without a response', read, 'hang up', 'info'],
  ['a cas that matches', cas, done, 'ok'],
  ['a cas that does not match', cas, { ok: 1, n: 0, nModified: 0 }, 'fail'],
])('%s is sent once', async (_name, operation, answer, outcome) => {
  expect(await perform(operation, [answer, done])).toMatchObject({ outcome, commands: { length: 1 } });
});

describe('a transaction', () => {
  test.each<[string, Answer]>([
    ['a conflict', { ...transient, code: 112 }],
    ['a lost connection', 'hang up'],
  ])('fails after %s before its commit, and is not run again', async (_name, answer) => {
    expect(await perform(txn, [answer, done])).toMatchObject({
      outcome: 'fail',
      names: ['update', 'abortTransaction'],
    });
  });

  test.each<[string, readonly Answer[], string]>([
    ['done', [done], 'ok'],
    ['aborted', [aborted], 'fail'],
    ['lost, and then done', ['hang up', done], 'ok'],
    ['not replicated, and then done', [{ ok: 1, ...unreplicated }, done], 'ok'],
    ['interrupted, and then aborted', [steppedDown, aborted], 'fail'],
    ['lost, refused for a lock, and then done', ['hang up', { ...transient, code: 24 }, done], 'ok'],
    ['always aborted without the label', Array.from({ length: 20 }, () => ({ ok: 0, code: 251 })), 'info'],
  ])('whose commit is %s', async (_name, commits, outcome) => {
    const names = ['update', ...commits.map(() => 'commitTransaction')];
    expect(await perform(txn, [done, ...commits])).toMatchObject({ outcome, names });
  });
});

test.each<[Settings, Document]>([
  [{}, { write: { w: 'majority', j: true }, read: 'linearizable', inTransaction: 'snapshot' }],
  [
    { 'write-concern': '1', 'read-concern': 'local', 'transaction-read-concern': 'majority' },
    { write: { w: 1 }, read: 'local', inTransaction: 'majority' },
  ],
  [{ 'write-concern': 'default', 'read-concern': 'default', 'transaction-read-concern': 'default' }, {}],
])('the settings %o reach the server', async (settings, concerns) => {
  const [written] = (await perform(write, [done], settings)).commands;
  const [found] = (await perform(read, [{ ok: 1, cursor: { id: 0, firstBatch: [] } }], settings)).commands;
  const [first, commit] = (await perform(txn, [done, done], settings)).commands;
  expect({
    write: written?.['writeConcern'],
    read: found?.['readConcern']?.level,
    inTransaction: first?.['readConcern']?.level,
  }).toEqual(concerns);
  expect(commit?.['writeConcern']?.w).toBe(concerns['write']?.w);
});

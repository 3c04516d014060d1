import { expect, test } from 'vitest';
import { DefiniteFailure } from '../definition.ts';
import { type SqlConnection, sqlTransactions } from './sql-transactions.ts';

/** A server that answers `failing` with an error, and records its statements. */
function server(failing: string | null = null): SqlConnection & Readonly<{ statements: string[] }> {
  const statements: string[] = [];
  const run = async (statement: string): Promise<void> => {
    statements.push(statement);
    if (statement === failing) throw new Error(`${statement} failed`);
  };
  return {
    statements,
    begin: 'begin',
    run,
    read: async (key) => {
      await run(`read ${key}`);
      return key === 'a0' ? '1,2' : null;
    },
    append: (key, element) => run(`append ${element} to ${key}`),
    isUndone: () => false,
    close: () => undefined,
  };
}

const micros = [
  ['r', 'a0', null],
  ['append', 'a0', 3],
  ['r', 'a1', null],
];

test('a transaction returns its lists as arrays of numbers', async () => {
  const connection = server();
  expect(await sqlTransactions(connection).perform('txn', micros)).toEqual([
    ['r', 'a0', [1, 2]],
    ['append', 'a0', 3],
    ['r', 'a1', []],
  ]);
  expect(connection.statements).toEqual(['begin', 'read a0', 'append 3 to a0', 'read a1', 'commit']);
});

test('a failed statement rolls back the transaction, which is a definite failure', async () => {
  const connection = server('append 3 to a0');
  await expect(sqlTransactions(connection).perform('txn', micros)).rejects.toThrow(DefiniteFailure);
  expect(connection.statements).toEqual(['begin', 'read a0', 'append 3 to a0', 'rollback']);
});

test('the outcome is unknown when commit fails for a reason other than a conflict', async () => {
  const failed = sqlTransactions(server('commit')).perform('txn', micros);
  await expect(failed).rejects.not.toBeInstanceOf(DefiniteFailure);
  const conflicting = { ...server('commit'), isUndone: () => true };
  await expect(sqlTransactions(conflicting).perform('txn', micros)).rejects.toThrow(DefiniteFailure);
});

test('a connection that cannot roll back is discarded', async () => {
  const run = async (): Promise<never> => {
    throw new Error('connection lost');
  };
  const failed = sqlTransactions({ ...server(), run }).perform('txn', micros);
  await expect(failed).rejects.not.toBeInstanceOf(DefiniteFailure);
});

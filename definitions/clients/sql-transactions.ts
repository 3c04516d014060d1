import { errorMessage } from '#foundation';
import { DefiniteFailure, type Session } from '../definition.ts';
import { errorKindOf, withKind } from './error-kind.ts';

/** One connection to an SQL server, as the transactions of `append` use it. */
export type SqlConnection = Readonly<{
  /** The statement that begins a transaction. */
  begin: string;
  run: (statement: string) => Promise<unknown>;
  /** The elements of a list, joined by commas; null: there is no such list. */
  read: (key: string) => Promise<string | null>;
  append: (key: string, element: number) => Promise<unknown>;
  /** Whether this answer to `commit` means that the transaction was rolled back. */
  isUndone: (error: unknown) => boolean;
  close: () => unknown;
}>;

/** A micro-operation of `append`. */
export type Micro = readonly ['append', string, number] | readonly ['r', string, null];

/** Performs transactions over lists. A list is a row with a text, such as `1,2,3`. */
export function sqlTransactions(connection: SqlConnection): Session {
  const { begin, run, isUndone, close } = connection;
  return {
    perform: async (_txn, micros: readonly Micro[]) => {
      let isCommitting = false;
      try {
        await run(begin);
        const done: unknown[] = [];
        for (const micro of micros) done.push(await performMicro(connection, micro));
        isCommitting = true;
        await run('commit');
        return done;
      } catch (error) {
        if (isCommitting && !isUndone(error)) throw error;
        // Some errors undo one statement only. Without a connection this fails too, and then the session is replaced.
        await run('rollback');
        throw withKind(
          new DefiniteFailure(errorMessage(error)),
          errorKindOf(error) === 'not-leader' ? 'not-leader' : 'answer',
        );
      }
    },
    close,
  };
}

async function performMicro({ read, append }: SqlConnection, micro: Micro): Promise<unknown> {
  const [f, key, element] = micro;
  if (f === 'r') return [f, key, elementsIn(await read(key))];
  await append(key, element);
  return micro;
}

/** The elements of a list, from its text. */
export function elementsIn(text: string | null): readonly number[] {
  return text === null ? [] : text.split(',').map(Number);
}

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientSession, Collection, MongoClient, MongoClientOptions, ReadConcernLevel } from 'mongodb';
import {
  DefiniteFailure,
  type Micro,
  NotConnected,
  type Session,
  type Settings,
  type SystemDefinition,
} from '#definitions';
import { errorMessage } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { clientPort, connect, databaseName, driver } from './connect.ts';

/** The collections of the workloads. MongoDB 4.2 cannot create one in a transaction. */
export const collectionNames: readonly string[] = ['registers', 'elements', 'lists'];

/** Shorter than a fault of the default length, so that clients have to ask again for the outcome of a commit. */
const statementTimeoutMs = 3000;

type List = { _id: string; elements: number[] };

/** The clients of all workloads. `route` are the options with which the driver finds its server. */
export function sessions(route: MongoClientOptions): SystemDefinition['workloads'] {
  const open = (at: ClusterNode, options: MongoClientOptions): Promise<MongoClient> =>
    connect(at, at.port ?? clientPort, { ...route, ...options });
  return {
    register: async (at, s) => registerSession(await open(at, concerns(s, 'read-concern'))),
    set: async (at, s) => setSession(await open(at, concerns(s, 'read-concern'))),
    append: async (at, s) =>
      appendSession(
        await open(at, { ...concerns(s, 'transaction-read-concern'), socketTimeoutMS: statementTimeoutMs }),
      ),
  };
}

/** With the value `default`, the client sends no concern, and the server chooses. */
function concerns(settings: Settings, readSetting: string): MongoClientOptions {
  const { 'write-concern': write, [readSetting]: read } = settings;
  return {
    ...(write !== 'default' && { writeConcern: write === '1' ? { w: 1 } : { w: 'majority', journal: true } }),
    ...(read !== 'default' && { readConcernLevel: read as ReadConcernLevel }),
  };
}

/** A register is a document. */
export function registerSession(client: MongoClient): Session {
  const registers = client.db(databaseName).collection<{ _id: string; value: unknown }>('registers');
  return {
    close: () => client.close(),
    perform: (f, value, _id = '') =>
      sendOnce(async () => {
        if (f === 'read') return (await registers.findOne({ _id }))?.value ?? null;
        if (f === 'write') await registers.updateOne({ _id }, { $set: { value } }, { upsert: true });
        else {
          const [from, to] = value as readonly [unknown, unknown];
          const { matchedCount } = await registers.updateOne({ _id, value: { $eq: from } }, { $set: { value: to } });
          if (matchedCount === 0) throw new DefiniteFailure('another value');
        }
        return value;
      }),
  };
}

/** Each element of the set is a document. */
export function setSession(client: MongoClient): Session {
  const elements = client.db(databaseName).collection<{ _id: number }>('elements');
  return {
    close: () => client.close(),
    perform: (f, value: number) =>
      sendOnce(async () => {
        if (f === 'read') return (await elements.find().toArray()).map(({ _id }) => _id);
        await elements.insertOne({ _id: value });
        return value;
      }),
  };
}

/** A list is a document with an array. A transaction takes its concerns from the client. */
function appendSession(client: MongoClient): Session {
  const lists = client.db(databaseName).collection<List>('lists');
  const session = client.startSession();
  return {
    close: () => client.close(),
    perform: async (_txn, micros: readonly Micro[]) => {
      const done: unknown[] = [];
      session.startTransaction();
      try {
        for (const micro of micros) done.push(await performMicro(lists, session, micro));
      } catch (error) {
        // No commit is ever sent, so the transaction has no effect even if the abort does not arrive.
        await session.abortTransaction();
        throw new DefiniteFailure(errorMessage(error));
      }
      await commitUntilKnown(() => session.commitTransaction());
      return done;
    },
  };
}

async function performMicro(lists: Collection<List>, session: ClientSession, micro: Micro): Promise<unknown> {
  const [f, _id, element] = micro;
  if (f === 'r') return [f, _id, (await lists.findOne({ _id }, { session }))?.elements ?? []];
  await lists.updateOne({ _id }, { $push: { elements: element } }, { session, upsert: true });
  return micro;
}

const noSuchTransaction = 251;
const commitAttemptsMax = 20;
const commitAgainAfterMs = 100;

/**
 * Runs one command outside a transaction. After an error its outcome is unknown: a write that missed its write concern may still survive.
 * @throws NotConnected when the driver found no server to send it to
 */
async function sendOnce<T>(command: () => Promise<T>): Promise<T> {
  try {
    return await command();
  } catch (error) {
    throw error instanceof driver.MongoServerSelectionError ? new NotConnected(error.message) : error;
  }
}

/**
 * Commits a transaction. While the outcome is unknown it commits again, as MongoDB tells applications to; that never runs a transaction twice.
 * @throws DefiniteFailure when the server answers that the transaction was aborted
 */
async function commitUntilKnown(commit: () => Promise<unknown>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await commit();
      return;
    } catch (error) {
      if (isAborted(error)) throw new DefiniteFailure(errorMessage(error));
      if (attempt === commitAttemptsMax || !isWorthAnotherCommit(error)) throw error;
      await sleep(commitAgainAfterMs);
    }
  }
}

/** The label alone is no proof: the driver also puts it on errors of the network. The server omits it if the abort may be rolled back. */
function isAborted(error: unknown): boolean {
  return (
    error instanceof driver.MongoServerError &&
    error.code === noSuchTransaction &&
    error.hasErrorLabel('TransientTransactionError')
  );
}

/** Other errors come from the client itself, for example after it was closed. */
function isWorthAnotherCommit(error: unknown): boolean {
  const { MongoServerError, MongoNetworkError, MongoServerSelectionError } = driver;
  return [MongoServerError, MongoNetworkError, MongoServerSelectionError].some((kind) => error instanceof kind);
}

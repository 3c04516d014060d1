import { setTimeout as sleep } from 'node:timers/promises';
import { DefiniteFailure, NotConnected } from '#definitions';
import { errorMessage } from '#foundation';
import { driver } from './connect.ts';

const noSuchTransaction = 251;
const commitAttemptsMax = 20;
const commitAgainAfterMs = 100;

/**
 * Runs one command outside a transaction. After an error its outcome is unknown: a write that missed its write concern may still survive.
 * @throws NotConnected when the driver found no server to send it to
 */
export async function sendOnce<T>(command: () => Promise<T>): Promise<T> {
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
export async function commitUntilKnown(commit: () => Promise<unknown>): Promise<void> {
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

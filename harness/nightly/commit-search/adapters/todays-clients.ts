/** A search tells `retest` by its environment whose clients and checks judge the commit. */

export const clientsVariable = 'BALLOTPROOF_CLIENTS_OF';

/** The path of the definition in the user's checkout. Undefined: this command is no trial of a search. */
export function todaysClients(): string | undefined {
  return process.env[clientsVariable];
}

import type { Session } from '../definition.ts';

/** A `Receipt` before its address is matched with a node. `port`: null if the client chooses it. */
export type Exchange = Readonly<{
  reached: Readonly<{ host: string; port: number | null }> | null;
  isPassedOn: boolean;
  answers: readonly string[];
}>;

/** A session that notes what happened to its latest operation. */
export interface WitnessedSession extends Session {
  readonly isWitnessed: true;
  readonly exchange: Exchange;
  /** Whether its definition says that answers have a revision (default: false). */
  readonly hasRevisions?: boolean;
  /** The name or address of the node that it tried last, whether or not that answered. */
  readonly lastTried?: string | undefined;
  /** As in a line of the history. */
  readonly deniedWith?: number | undefined;
}

/** `session`, which was opened with the address `given`. Of a client that takes no notes, only that and its own report are known. */
export function witnessed(session: Session, given: NonNullable<Exchange['reached']>): WitnessedSession {
  if ('isWitnessed' in session) return session as WitnessedSession;
  let answer = 'none';
  return {
    isWitnessed: true,
    get exchange() {
      return { reached: given, isPassedOn: false, answers: [answer] };
    },
    get answeredBy() {
      return session.answeredBy;
    },
    hasRevisions: 'revision' in session,
    get revision() {
      return session.revision;
    },
    perform: async (...operation) => {
      answer = 'none';
      try {
        const result = await session.perform(...operation);
        answer = 'ok';
        return result;
      } catch (error) {
        if (error instanceof Error && error.name === 'DefiniteFailure') answer = 'fail';
        throw error;
      }
    },
    close: () => session.close?.(),
  };
}

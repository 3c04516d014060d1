import type { OperationTable } from '../history/operation-table.ts';
import type { TransactionsResult } from './check-transactions.ts';
import { modelsImpliedBy, modelsLeftBy, ruledOutWith } from './consistency-models.ts';
import { checkSessions, type SessionCheckOptions, type SessionsResult } from './sessions/check-sessions.ts';

/** The results of the cycle search and of the session check. The latter is null if there are too many sessions. */
export type JudgedTransactions = TransactionsResult & Readonly<{ sessions?: SessionsResult | null }>;

/** Beyond this number of transactions only causal consistency is checked, because serializability takes quadratic time. */
const serializableMax = 2048;
/** Transactions times sessions: the size of the vector clocks. At this limit a check takes seconds. */
const clockEntriesMax = 2 ** 22;

/**
 * Also checks real-time register histories for session order, if the model implies it. The cycle search needs a version
 * order, which registers barely reveal; the session axioms do not. A session is a process, and a crash ends it. Nothing
 * is checked if the cycle search already found a violation.
 *
 * A cycle of commits rules out the weakest model of the lattice that implies the broken axiom, and all stronger ones.
 */
export function judgeBySessions(
  table: OperationTable,
  found: TransactionsResult,
  options: Omit<SessionCheckOptions, 'level' | 'casesMax'>,
): JudgedTransactions {
  const implied = impliedLevel(found.consistency);
  if (options.workload !== 'rw-register' || found.kind === 'invalid' || implied === null) return found;
  if (table.size * new Set(table.process).size > clockEntriesMax) return { ...found, sessions: null };
  const level = table.size > serializableMax ? 'causal-cerone' : implied;
  const sessions = checkSessions(table, { ...options, level });
  if (sessions.broken.length === 0) return { ...found, sessions };
  const weakest = sessions.kept.includes('causal-cerone')
    ? 'strong-session-serializable'
    : 'strong-session-snapshot-isolation';
  const ruledOut = ruledOutWith([...found.not, weakest]);
  return {
    ...found,
    kind: 'invalid',
    anomalyTypes: [...new Set([...found.anomalyTypes, ...Object.keys(sessions.anomalies)])].sort(),
    anomalies: { ...found.anomalies, ...sessions.anomalies },
    counts: { ...found.counts, ...sessions.counts },
    ...ruledOut,
    notRuledOut: modelsLeftBy(ruledOut),
    sessions,
  };
}

function impliedLevel(models: readonly string[]): 'serializable' | 'causal-cerone' | null {
  const implied = new Set(models.flatMap((model) => [...modelsImpliedBy(model)]));
  if (implied.has('strong-session-serializable')) return 'serializable';
  return implied.has('strong-session-snapshot-isolation') ? 'causal-cerone' : null;
}

import type { OperationTable } from '../history/operation-table.ts';
import type { TransactionsResult } from './check-transactions.ts';
import { anomaliesForbiddenBy, modelsImpliedBy, modelsLeftBy, ruledOutWith } from './consistency-models.ts';
import {
  checkSessions,
  type SessionCheckOptions,
  type SessionLevel,
  type SessionsResult,
} from './sessions/check-sessions.ts';

/** The results of the cycle search and of the check of axioms. The latter is null if there are too many sessions for all axioms. */
export type JudgedTransactions = TransactionsResult & Readonly<{ sessions?: SessionsResult | null }>;

type Axiom = Readonly<{ model: string; level: SessionLevel; hasSessions: boolean }>;

/**
 * Each axiom with the weakest model that implies it in a history with real time, strongest first. The axiom `read-committed` forbids
 * more than Adya's level of that name: a transaction that has seen a write of another one has to see all of them from then on.
 */
const axioms: readonly Axiom[] = [
  { model: 'strong-session-serializable', level: 'serializable', hasSessions: true },
  { model: 'strong-session-snapshot-isolation', level: 'causal-cerone', hasSessions: true },
  { model: 'serializable', level: 'serializable', hasSessions: false },
  { model: 'causal-cerone', level: 'causal-cerone', hasSessions: false },
  { model: 'read-atomic', level: 'read-atomic', hasSessions: false },
  { model: 'monotonic-atomic-view', level: 'read-committed', hasSessions: false },
];

/** Beyond this number of transactions only causal consistency is checked, because serializability takes quadratic time. */
const serializableMax = 2048;
/** Transactions times sessions: the size of the vector clocks. At this limit a check takes seconds. */
const clockEntriesMax = 2 ** 22;

/**
 * Also checks a history with real time against the strongest axiom that its model implies. The cycle search needs a version order, which
 * registers barely reveal, and it allows a transaction to miss a write under weak models. The axioms do neither. A session is a process,
 * and a crash ends it. Nothing is checked if the cycle search already found a violation.
 *
 * A cycle of commits rules out the weakest model of the lattice that implies the broken axiom, and all stronger ones.
 */
export function judgeBySessions(
  table: OperationTable,
  found: TransactionsResult,
  options: Omit<SessionCheckOptions, 'level' | 'casesMax' | 'hasSessions'>,
): JudgedTransactions {
  const implied = new Set(found.consistency.flatMap((model) => [...modelsImpliedBy(model)]));
  const axiom = axioms.find(({ model }) => implied.has(model));
  if (found.kind === 'invalid' || axiom === undefined) return found;
  // Lists show their version order, so here the cycle search has found all that the axioms can find.
  if (options.workload === 'list-append' && implied.has('snapshot-isolation')) return found;
  // If the model allows this cycle, only the axiom notices a missed write, so a limit must not leave it out.
  const isExtra = anomaliesForbiddenBy(found.consistency).has('G-single-item');
  const wanted = axiom.level === 'serializable' && table.size > serializableMax ? 'causal-cerone' : axiom.level;
  const hasClocks = wanted === 'serializable' || wanted === 'causal-cerone';
  const check = (hasSessions: boolean): SessionsResult => {
    const clockEntries = table.size * (hasSessions ? new Set(table.process).size : table.size);
    const level = isExtra && hasClocks && clockEntries > clockEntriesMax ? 'read-atomic' : wanted;
    return checkSessions(table, { ...options, level, hasSessions });
  };
  // With sessions the clocks are much shorter, and a history that passes with them also passes without them.
  const first = check(axiom.hasSessions || hasClocks);
  const sessions = first.broken.length > 0 && hasClocks && !axiom.hasSessions ? check(false) : first;
  if (sessions.broken.length > 0) return withViolation(found, sessions, axiom);
  if (sessions.stopped !== null && !isExtra)
    return { ...found, kind: 'unknown', stopped: { limit: sessions.stopped, stage: 'cycles' }, sessions };
  return { ...found, sessions: sessions.level === wanted ? sessions : null };
}

function withViolation(found: TransactionsResult, sessions: SessionsResult, asked: Axiom): JudgedTransactions {
  const weakest = axioms.findLast(
    ({ level, hasSessions }) => hasSessions === asked.hasSessions && !sessions.kept.includes(level),
  );
  const ruledOut = ruledOutWith([...found.not, (weakest ?? asked).model]);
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

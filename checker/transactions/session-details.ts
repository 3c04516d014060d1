import type { OperationTable } from '../history/operation-table.ts';
import { modelsImpliedBy } from './consistency-models.ts';
import type { Asked } from './transaction-question.ts';
import { fail } from './transaction-table.ts';
import type { JudgedTransactions } from './transaction-verdict.ts';

/** The levels of Biswas & Enea (OOPSLA 2019), by which other checkers of sessions report, the weakest first. */
const sessionLevels = ['read-committed', 'read-atomic', 'causal-cerone', 'serializable'];

/** Further details of a history without times, and of causal consistency: which levels of sessions up to `level` are `kept` and `broken`. */
export function sessionDetails(
  { process, type }: OperationTable,
  result: JudgedTransactions,
  { model, hasRealTime }: Asked,
): object {
  const levels = sessionLevels.filter((level) => modelsImpliedBy(model).has(level));
  if (levels.length === 0 || (hasRealTime && model !== 'causal-cerone')) return {};
  return {
    level: levels.at(-1),
    kept: levels.filter((level) => result.proved.some((proved) => modelsImpliedBy(proved).has(level))),
    broken: levels.filter((level) => result.not.includes(level) || result.alsoNot.includes(level)),
    sessionCount: new Set(process.filter((_, row) => type[row] !== fail)).size,
  };
}

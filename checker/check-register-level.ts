import type { HistoryCheckOptions, HistoryVerdict } from './check-history.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { registerGroups } from './initial-values.ts';
import { initialOfRow, registerTransactions } from './register-transactions.ts';
import { consistencyModel } from './transactions/consistency-models.ts';
import { noCompleteMethod } from './transactions/transaction-verdict.ts';

/** `model` is `register` or `etcd-cas`. */
type LevelQuestion = Omit<HistoryCheckOptions, 'model'> & Readonly<{ model: string; consistency: string }>;

/** Checks a table with other options, within the time that is left. */
type Check = (table: OperationTable, options: HistoryCheckOptions) => HistoryVerdict;

/**
 * Checks registers against a consistency model, with each operation as a transaction. The checks of transactions cannot trace a value that was
 * written twice. Such a history is valid if it is linearizable, which implies every level, and otherwise `unknown` unless another read is wrong.
 * @throws ModelError if the consistency model is unknown, or does not fit the history or the other options
 */
export function checkRegisterLevel(table: OperationTable, question: LevelQuestion, check: Check): HistoryVerdict {
  const { model, consistency, initial = null, hasRealTime = true, unwrittenReads = 'garbage-read' } = question;
  const level = levelOf(consistency);
  const asLinearizable = { ...question, ...noAssumptions, consistency: undefined };
  const canLinearize = hasRealTime && table.commit === undefined;
  if (level === 'strict-serializable' && canLinearize && unwrittenReads === 'garbage-read')
    return check(table, asLinearizable);
  if (initial !== null) registerGroups(table, initial); // It refuses values that name no key.
  const { table: transactions, gap, notes } = registerTransactions(table, initialOfRow(table, initial));
  const onInvalid = (found: HistoryVerdict): void => question.onInvalid?.({ ...found, model });
  const asked = { ...question, model: 'rw-register', consistency: level, unwrittenReads, onInvalid };
  const verdict = { ...check(transactions, { ...asked, initial: undefined, nilReads: undefined }), model };
  const note = `Each operation counts as a transaction, and the level is ${consistency}.`;
  if (verdict.kind === 'invalid') return { ...verdict, evidence: verdict.evidence.toSpliced(1, 0, note, ...notes) };
  const reason = gap ?? (model === 'etcd-cas' && hasFailedCas(table) ? failedCasGap : null);
  if (verdict.kind === 'valid' && reason === null) return { ...verdict, evidence: [...verdict.evidence, note] };
  if (canLinearize && check(table, { ...asLinearizable, explain: false, onInvalid: undefined }).kind === 'valid')
    return {
      kind: 'valid',
      model,
      evidence: [`${table.size} operations are linearizable, which implies ${consistency}.`],
    };
  return verdict.kind === 'unknown'
    ? verdict
    : { kind: 'unknown', model, code: noCompleteMethod, reasons: [reason ?? ''] };
}

const noAssumptions = {
  linearizableKeys: false,
  sequentialKeys: false,
  writesFollowReads: false,
  deferredWrites: false,
};

const failedCasGap =
  'A transaction cannot say that a failed cas saw another value. To ignore failures, add --model register.';

/** The levels of transactions that equal the models of single operations. */
const equalLevels: ReadonlyMap<string, string> = new Map([
  ['linearizable', 'strict-serializable'],
  ['sequential', 'strong-session-serializable'],
]);

function levelOf(consistency: string): string {
  return equalLevels.get(consistency) ?? consistencyModel(consistency);
}

function hasFailedCas({ functions, f, type }: OperationTable): boolean {
  return f.some((name, row) => functions[name] === 'cas' && endings[type[row] ?? 0] === 'fail');
}

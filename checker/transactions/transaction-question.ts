import { ModelError } from '../models/model.ts';
import { consistencyModel } from './consistency-models.ts';
import { levelFor, type NamedLevel } from './isolation-levels.ts';
import type { UnwrittenReads } from './register-anomalies.ts';
import type { TransactionWorkload } from './transaction-table.ts';
import type { RegisterAssumptions } from './version-order.ts';

/** The options of a transaction check. */
export type TransactionQuestion = Readonly<{
  workload: TransactionWorkload;
  /** Default: `strict-serializable`, without real time `serializable`. */
  consistency: string | undefined;
  unwrittenReads: UnwrittenReads | undefined;
  hasRealTime: boolean;
}> &
  KeyAssumptions;

/** Assumptions about each register that order its versions. A wrong assumption leads to false positives. */
export type KeyAssumptions = Readonly<{
  /** Each is linearizable: its versions follow real time. */
  linearizableKeys?: boolean | undefined;
  /** Each is sequentially consistent: its versions follow the order of each process. */
  sequentialKeys?: boolean | undefined;
  /** If a transaction reads a register and then writes it, the written version comes after the version read. */
  writesFollowReads?: boolean | undefined;
}>;

/** A question with its defaults. `level` is that of `model`, or the strongest one that it implies. */
export type Asked = Readonly<{
  workload: TransactionWorkload;
  model: string;
  level: NamedLevel | undefined;
  hasRealTime: boolean;
  unwrittenReads: UnwrittenReads;
  assumptions: RegisterAssumptions;
}>;

/** Fills in the defaults. @throws ModelError if the model is unknown, or does not fit the history or the assumptions */
export function askedBy(question: TransactionQuestion): Asked {
  const { workload, hasRealTime } = question;
  const asked = question.consistency ?? (hasRealTime ? 'strict-serializable' : 'serializable');
  const model = asked === 'causal' ? 'causal-cerone' : consistencyModel(asked);
  if (!hasRealTime && needsRealTime.test(model))
    throw new ModelError(`this history has no real-time order, and ${model} cannot be checked without it`);
  const { linearizableKeys = false, sequentialKeys = false, writesFollowReads = false } = question;
  const assumptions = { linearizableKeys, sequentialKeys, writesFollowReads };
  if (workload !== 'rw-register' && Object.values(assumptions).includes(true))
    throw new ModelError(`${assumptionNames} apply to transactions over registers only, and the model is ${workload}`);
  if (linearizableKeys && !hasRealTime)
    throw new ModelError('this history has no real-time order, and linearizable-keys cannot be used without it');
  const level = levelFor(model, hasRealTime);
  const unwrittenReads =
    question.unwrittenReads ?? (hasRealTime || level === undefined ? 'initial-state' : 'garbage-read');
  return { workload, model, level, hasRealTime, unwrittenReads, assumptions };
}

/** The names of the command-line flags. */
export const assumptionNames = 'linearizable-keys, sequential-keys and wfr-keys';

/** Names of models that order all transactions in real time. Session models order only the transactions of each process. */
const needsRealTime = /^(?:strict-|strong-(?!session-))/;

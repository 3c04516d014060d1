import type { OperationTable } from '../history/operation-table.ts';
import { anyValue, knownOperations, returning, type Vocabulary } from './known-operations.ts';
import { type PlainResult } from './plain-result.ts';

type Balances = Readonly<Record<string, unknown>>;

/** A wrong read of all accounts. */
export type BankError = Readonly<{
  type: 'unexpected-key' | 'nil-balance' | 'wrong-total' | 'negative-value';
  /** Position of its invocation. */
  index: number;
  total: number;
  balances: Balances;
}>;

/** The errors of one type. `worst` is the one with the largest difference. */
export type BankErrors = Readonly<{ count: number; first: BankError; worst: BankError; last: BankError }>;

/** The result of `checkBank`. */
export type BankResult = PlainResult<{
  readCount: number;
  errorCount: number;
  firstError: BankError | null;
  errors: Readonly<Partial<Record<BankError['type'], BankErrors>>>;
  /** The expected sum of all balances. */
  total: number | null;
}>;

/** The parameters of a bank. By default, the accounts and the total come from the first read. */
export type BankOptions = Readonly<{ accounts?: readonly string[]; total?: number; allowsNegative?: boolean }>;

/**
 * Checks `read`s of all accounts, which return a map from account to balance, during `transfer`s. Every read needs the same accounts
 * and the same total, and no balance below zero unless that is allowed. Linear.
 * @throws ModelError for other operations, and if a read returns something other than a map
 */
export function checkBank(table: OperationTable, options: BankOptions = {}): BankResult {
  const reads = knownOperations(table, vocabulary).flatMap(({ f, type, output, invokeIndex: index }) => {
    if (f !== 'read' || type !== 'ok') return [];
    return [{ balances: Object.fromEntries(Object.entries(output ?? {})), index }];
  });
  const [first] = reads;
  const accounts = new Set(options.accounts ?? Object.keys(first?.balances ?? {}));
  const total = options.total ?? (first ? totalOf(first.balances) : null);

  const found = reads.flatMap(({ balances, index }): readonly BankError[] => {
    const type = errorOf(balances, accounts, total, options.allowsNegative === true);
    return type === null ? [] : [{ type, index, total: totalOf(balances), balances }];
  });
  const kind = found.length > 0 ? 'invalid' : reads.length === 0 ? 'unknown' : 'valid';
  const errors = errorsByType(found, accounts, total ?? 0);
  return { kind, readCount: reads.length, errorCount: found.length, firstError: found[0] ?? null, errors, total };
}

/** The first wrong read in a sentence; null: there is none. */
export function bankSentence({ firstError, total }: BankResult): string | null {
  if (firstError === null) return null;
  const { type, index, total: found, balances } = firstError;
  const accounts = Object.entries(balances).map(([account, balance]) => `${account} ${String(balance)}`);
  const wrong: Readonly<Record<BankError['type'], string>> = {
    'unexpected-key': 'an account that does not exist',
    'nil-balance': 'an account without a balance',
    'wrong-total': `${found} in all accounts instead of ${total}`,
    'negative-value': 'a negative balance',
  };
  return `The read that began at ${index} found ${wrong[type]}: ${accounts.join(', ')}.`;
}

function errorOf(
  balances: Balances,
  accounts: ReadonlySet<string>,
  total: number | null,
  allowsNegative: boolean,
): BankError['type'] | null {
  const amounts = Object.values(balances);
  if (Object.keys(balances).some((account) => !accounts.has(account))) return 'unexpected-key';
  if (amounts.some((amount) => typeof amount !== 'number')) return 'nil-balance';
  if (totalOf(balances) !== total) return 'wrong-total';
  return !allowsNegative && amounts.some((amount) => Number(amount) < 0) ? 'negative-value' : null;
}

function errorsByType(found: readonly BankError[], accounts: ReadonlySet<string>, total: number): BankResult['errors'] {
  const errors: Partial<Record<BankError['type'], BankErrors>> = {};
  for (const error of found) {
    const { count, first, worst } = errors[error.type] ?? { count: 0, first: error, worst: error };
    const isWorse = badnessOf(error, accounts, total) > badnessOf(worst, accounts, total);
    errors[error.type] = { count: count + 1, first, worst: isWorse ? error : worst, last: error };
  }
  return errors;
}

function badnessOf({ type, balances, total: found }: BankError, accounts: ReadonlySet<string>, total: number): number {
  const amounts = Object.values(balances);
  switch (type) {
    case 'unexpected-key':
      return Object.keys(balances).filter((account) => !accounts.has(account)).length;
    case 'nil-balance':
      return amounts.filter((amount) => typeof amount !== 'number').length;
    case 'wrong-total':
      return Math.abs(found - total);
    case 'negative-value':
      return amounts.reduce<number>((below, amount) => below - Math.min(0, Number(amount)), 0);
  }
}

function totalOf(balances: Balances): number {
  return Object.values(balances).reduce<number>((sum, amount) => sum + Number(amount ?? 0), 0);
}

const vocabulary: Vocabulary = {
  model: 'bank',
  expected: 'reads that return a map from account to balance, and transfers',
  functions: { transfer: anyValue, read: returning((balances) => typeof balances === 'object' && balances !== null) },
};

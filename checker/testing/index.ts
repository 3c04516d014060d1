/**
 * Generators of histories, planted violations and slow reference checkers, for tests and benchmarks.
 *
 * Entry point: a generator for the model under test.
 *
 * Invariant: a seed gives the same history on every machine.
 */

export { checkRegistersPlainly } from './check-registers-plainly.ts';
export { Disagreement, type FuzzCounts, fuzzDeciders } from './fuzz-deciders.ts';
export { fuzzRegisters, type RegisterFuzz } from './fuzz-registers.ts';
export { fuzzTransactions } from './fuzz-transactions.ts';
export { type GeneratedRegisters, generateRegisters } from './generate-registers.ts';
export { type IsolatedStore, isolatedStoreHistory } from './isolated-store.ts';
export { type LogShape, longLogHistory } from './long-log-history.ts';
export { modelLaws, type Sample } from './model-laws.ts';
export { hasOrderWithOthersFree } from './order-with-others-free.ts';
export { plantableAnomalies } from './planted-anomalies.ts';
export { randomTransactions, type TransactionShape } from './random-transactions.ts';
export { sentenceOf } from './sentence-of.ts';

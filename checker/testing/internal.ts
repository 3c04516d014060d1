// Generators of histories, planted violations and slow reference checkers, for the tests and benchmarks of this project. A seed gives
// the same history on every machine. Programs import `index.ts`.

export type { TransactionRow } from '../transactions/table-of-transactions.ts';
export { checkRegistersPlainly } from './check-registers-plainly.ts';
export { Disagreement, type FuzzCounts, fuzzDeciders } from './fuzz-deciders.ts';
export { fuzzRegisters, type RegisterFuzz } from './fuzz-registers.ts';
export { fuzzTransactions } from './fuzz-transactions.ts';
export { type GeneratedRegisters, generateRegisters } from './generate-registers.ts';
export { type IsolatedStore, isolatedStoreHistory } from './isolated-store.ts';
export { type LogShape, longLogHistory } from './long-log-history.ts';
export { hasOrderWithOthersFree } from './order-with-others-free.ts';
export { plantableAnomalies } from './planted-anomalies.ts';
export { randomTransactions, type TransactionShape } from './random-transactions.ts';
export { sentenceOf } from './sentence-of.ts';

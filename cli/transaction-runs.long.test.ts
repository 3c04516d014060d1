import { test } from 'vitest';
import { expectProof } from './testing/transaction-run.ts';

test.each(['log', 'index', 'lease'] as const)(
  'transactions on a correct cluster with %s reads are strict-serializable under faults, with evidence',
  (reads) => expectProof(reads),
);

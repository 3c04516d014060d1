import { test } from 'vitest';
import { expectProof } from './testing/transaction-run.ts';

test.each(['log', 'index', 'lease'] as const)(
  'transactions of a sound cluster, with reads by %s, are strict-serializable under faults, and the run proves it',
  (reads) => expectProof(reads),
);

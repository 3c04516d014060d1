import { expect, test } from 'vitest';
import { cells } from '../../cli/testing/crossed-checks.ts';
import { expectCell } from '../../cli/testing/expect-cell.ts';

// The keys are mostly those that short-declared-checks lacks. A retest takes as long as six other cells, so only the whole case has it.

test.for([
  'run register (yaml) with actions: correct',
  'run append (module) with actions: correct',
  'run append (module) with promises: torn',
  'run log (module) with delivery: gap',
  'run log (module) with promisesRecovery: refuses-commit',
  'run counter (module) with deduplicates: repeats',
  'run keyed-queue (module) with assertions: assertion',
  'run bank (module) with customFaults: operator',
  'hunt counter (module) with actions: correct',
  'hunt keyed-lock (module) with claims: votes',
])('%s', { tags: ['simulator', 'python3'] }, (name) =>
  expectCell(cells.find((cell) => cell.name === name) ?? expect.unreachable('there is no such cell')),
);

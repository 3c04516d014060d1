import { describe, test } from 'vitest';
import { samples } from '../testing/crossed-checks.ts';
import { expectCell } from '../testing/expect-cell.ts';

// The acceptance case `crossed-checks` has all cells, also those of `hunt` and `retest`, and the correct runs of a second set, queue, lock and kind of transaction.
const kept = samples.filter(({ isBroken, row }) => isBroken || !/^(?:single-|rw-register)/.test(row.workload));

describe('a definition with all keys gives the right verdict', { tags: ['simulator', 'python3'] }, () => {
  test.for(kept.map((cell) => [cell.name, cell] as const))('%s', ([, cell]) => expectCell(cell));
});

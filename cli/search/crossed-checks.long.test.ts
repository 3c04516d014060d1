import { describe, test } from 'vitest';
import { isSupervisorAbsent } from '../../harness/environments/simulated/testing/simulate.ts';
import { samples } from '../testing/crossed-checks.ts';
import { expectCell } from '../testing/expect-cell.ts';

// The acceptance case `crossed-checks` has all cells, also those of `hunt` and `retest`.
describe.skipIf(isSupervisorAbsent)('a definition with all keys gives the right verdict', () => {
  test.for(samples.map((cell) => [cell.name, cell] as const))('%s', ([, cell]) => expectCell(cell));
});

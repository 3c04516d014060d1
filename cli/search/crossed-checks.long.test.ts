import { describe, test } from 'vitest';
import { samples } from '../testing/crossed-checks.ts';
import { expectCell } from '../testing/expect-cell.ts';

// The acceptance case `crossed-checks` has cells of `hunt` and `retest`.
describe('a definition with all keys gives the right verdict', { tags: ['simulator', 'python3'] }, () => {
  test.for(samples.map((cell) => [cell.name, cell] as const))('%s', ([, cell]) => expectCell(cell));
});
